// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A variable that is not set never becomes a value unnoticed. */
@Tag("slow")
final class PlaceholdersTest {

    private static final String SECRET = "0123456789abcdef${#!}$AB";

    @Test
    void placeholderInAnySecret_isRefusedWithoutShowingTheSecret() {
        for (String rest :
                List.of("=${SHOP_KEY}", "=" + SECRET + ", ${SHOP_KEY}", "[0]=" + SECRET + "${OTHER_KEY:${SHOP_KEY}}")) {
            RuntimeException refusal = assertThrows(
                    RuntimeException.class,
                    () -> Application.start(StarterTest.Nothing.class, "crdt4j.node.secrets" + rest));
            assertTrue(refusal.getMessage().contains("${SHOP_KEY} in crdt4j.node.secrets"), refusal::getMessage);
            assertFalse(refusal.getMessage().contains(SECRET));
        }
    }

    @Test
    void secretsThatAreSetOrUnused_getNoWarning() {
        try (Warnings log = new Warnings()) {
            for (String other : List.of("SHOP_KEY=" + SECRET, "crdt4j.node.enabled=false")) {
                Application.start(StarterTest.Nothing.class, Warnings.ON, "crdt4j.node.secrets=${SHOP_KEY}", other)
                        .close();
            }
            log.assertTotal(0);
        }
    }

    @Test
    void otherVariablesThatStayText_getOneWarningEach() {
        try (Warnings log = new Warnings()) {
            Application.start(
                            StarterTest.Nothing.class,
                            Warnings.ON,
                            "crdt4j.node.cluster=shop-${SHOP_STAGE}",
                            "crdt4j.editors.origins[0]=${SHOP_PAGE}",
                            "crdt4j.name=$(POD_NAME)")
                    .close();
            log.assertCount(1, "crdt4j.node.cluster has the placeholder ${SHOP_STAGE}");
            log.assertCount(1, "crdt4j.editors.origins has the placeholder ${SHOP_PAGE}");
            log.assertCount(1, "crdt4j.name has a variable");
            log.assertTotal(3);
        }
    }

    @Test
    void aheadOfTimeProcessing_needsNoVariables() {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            Map<String, Object> properties = Map.of(
                    "crdt4j.spaces.enabled",
                    "true",
                    "crdt4j.node.seeds",
                    "${SHOP_SEEDS}",
                    "crdt4j.node.join-only",
                    "${SHOP_JOINS}",
                    "crdt4j.storage.directory",
                    "${SHOP_VOLUME}",
                    "crdt4j.spaces.endpoint.path",
                    "${SHOP_CLIENTS}",
                    "crdt4j.editors.path",
                    "${SHOP_EDITORS}");
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
            context.register(CrdtAutoConfiguration.class);
            context.refreshForAotProcessing(new RuntimeHints());
            assertNotNull(new ValueHints().processAheadOfTime(context.getBeanFactory()));
            for (String bean : List.of(NodeStartup.NODE, "crdt4jSpaceEndpoint", "crdt4jEditors")) {
                assertTrue(context.containsBeanDefinition(bean), bean);
            }
        }
    }
}
