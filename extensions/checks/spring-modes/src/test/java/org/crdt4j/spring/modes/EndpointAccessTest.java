// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.crdt4j.spring.modes.Http.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Who may see and operate the cluster over HTTP, with Spring Security. */
@Tag("long")
final class EndpointAccessTest {

    private static final String EXPOSED = "--management.endpoints.web.exposure.include=health,crdt4j";
    private static final String GRANTED = "--management.endpoint.crdt4j.access=unrestricted";
    private static final String PATH = "/actuator/crdt4j";

    @Endpoint(id = "crdt4j")
    static class OwnEndpoint {

        @ReadOperation
        public String read() {
            return "of the application";
        }
    }

    private static ConfigurableApplicationContext start(String... arguments) {
        return builder().run(arguments);
    }

    private static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(Shop.class)
                .properties("logging.level.root=off")
                .registerShutdownHook(false);
    }

    /* Gives the application the 100 rights of a replica that is gone, and returns the body of a request for that replica. */
    private static String strandRights(ConfigurableApplicationContext application) {
        try (Replica gone = Replica.builder("gone").open()) {
            gone.boundedCounter("stock/secret-name").increment(100);
            application.getBean(Replica.class).receiveAll(gone.deltasSince(VersionVector.empty()));
            return "{\"id\": \"" + gone.id() + "\"}";
        }
    }

    private static String withAlone(String body, String value) {
        return body.replace("}", ", \"alone\": " + value + "}");
    }

    private static int ownRights(ConfigurableApplicationContext application) {
        return application
                .getBean(Replica.class)
                .boundedCounter("stock/secret-name")
                .ownRights()
                .intValue();
    }

    private static Http json(ConfigurableApplicationContext application) {
        return Http.of(application).with("Content-Type", "application/json");
    }

    private static String measured(Http http) throws Exception {
        Await.until("the objects are measured", () -> ok(http.get(PATH)).contains("measuredAt"));
        return ok(http.get(PATH));
    }

    @Test
    void endpoint_isNotExposedByDefault() throws Exception {
        try (ConfigurableApplicationContext application = start(GRANTED)) {
            Http operator = json(application).as("operator");
            assertEquals(404, operator.get(PATH).statusCode());
            assertEquals(
                    404,
                    operator.post(PATH + "/reclaimRights", strandRights(application))
                            .statusCode());
        }
    }

    @Test
    void exposedEndpoint_isReadOnlyAndShowsNoNames() throws Exception {
        try (ConfigurableApplicationContext application = start("--management.endpoints.web.exposure.include=*")) {
            String gone = strandRights(application);
            Http operator = json(application).as("operator");
            String report = measured(operator);
            assertTrue(report.contains("\"state\":\"ALIVE\"") && report.contains("\"bytes\":"), report);
            assertFalse(report.contains("secret-name") || report.contains("checkout"), report);
            assertEquals(404, operator.post(PATH + "/reclaimRights", gone).statusCode());
            assertEquals(404, operator.post(PATH + "/retire", gone).statusCode());
            assertEquals(0, ownRights(application));
        }
    }

    @Test
    void grantedOperations_areOnlyForOperators() throws Exception {
        try (ConfigurableApplicationContext application =
                start(EXPOSED, GRANTED, "--management.endpoint.crdt4j.show-names=true")) {
            String gone = strandRights(application);
            Http anonymous = json(application);
            assertEquals(401, anonymous.get(PATH).statusCode());
            assertEquals(403, anonymous.as("customer").get(PATH).statusCode());
            assertEquals(401, anonymous.post(PATH + "/reclaimRights", gone).statusCode());
            assertEquals(
                    403,
                    anonymous.as("customer").post(PATH + "/reclaimRights", gone).statusCode());

            Http browser = Http.of(application).as("operator");
            String query = PATH + "/reclaimRights?id=" + gone.replaceAll(".*: \"|\"}", "");
            assertEquals(415, browser.post(query, "").statusCode());
            assertEquals(
                    415,
                    browser.with("Content-Type", "text/plain").post(query, gone).statusCode());
            assertEquals(
                    415,
                    browser.with("Content-Type", "application/x-www-form-urlencoded")
                            .post(query, "")
                            .statusCode());
            assertEquals(0, ownRights(application));

            Http operator = anonymous.as("operator");
            assertTrue(measured(operator).contains("stock/secret-name"));
            assertEquals(400, operator.post(PATH + "/retire", "{}").statusCode());
            HttpResponse<String> refusal = operator.post(PATH + "/retire", "{\"id\": \"shop-1\"}");
            assertEquals(400, refusal.statusCode());
            assertTrue(refusal.body().contains("not a replica ID"), refusal::body);
            HttpResponse<String> withoutPeers = operator.post(PATH + "/reclaimRights", gone);
            assertEquals(409, withoutPeers.statusCode());
            assertTrue(withoutPeers.body().contains("has no peer"), withoutPeers::body);
            assertEquals(
                    409,
                    operator.post(PATH + "/reclaimRights", withAlone(gone, "false"))
                            .statusCode());
            assertEquals(
                    400,
                    operator.post(PATH + "/reclaimRights", withAlone(gone, "\"perhaps\""))
                            .statusCode());
            assertEquals(
                    "{\"counters\":1,\"rights\":100,\"rightsByCounter\":{\"stock/secret-name\":100}}",
                    ok(operator.post(PATH + "/reclaimRights", withAlone(gone, "true"))));
            assertEquals(100, ownRights(application));
            assertEquals(
                    gone.replace("id\": ", "retired\":[").replace("}", "]}"),
                    ok(operator.post(PATH + "/retire", gone)));
        }
    }

    @Test
    void olderOptInOfSpring_alsoAllowsTheOperations() throws Exception {
        try (ConfigurableApplicationContext application = start(EXPOSED, "--management.endpoint.crdt4j.enabled=true")) {
            ok(json(application).as("operator").post(PATH + "/retire", strandRights(application)));
        }
    }

    @Test
    void endpointOfTheApplication_keepsItsId() throws Exception {
        try (ConfigurableApplicationContext application =
                builder().sources(OwnEndpoint.class).run(EXPOSED)) {
            assertEquals(
                    "of the application", ok(Http.of(application).as("operator").get(PATH)));
        }
    }
}
