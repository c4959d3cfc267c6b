// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.net.node.GossipNode;

/** Answers a client of Eureka on the loopback interface. It lists one running instance of the shop, and counts the registrations. */
final class Registry implements AutoCloseable {

    private static final String APPLICATIONS = """
            {"applications": {"versions__delta": "1", "apps__hashcode": "UP_1_", "application": [{"name": "SHOP", "instance": [{
              "instanceId": "running", "app": "SHOP", "hostName": "127.0.0.1", "ipAddr": "127.0.0.1", "status": "UP",
              "vipAddress": "shop", "actionType": "ADDED",
              "port": {"$": PORT, "@enabled": "true"}, "securePort": {"$": PORT, "@enabled": "false"},
              "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
              "metadata": {"crdt4j-port": "PORT"}}]}]}}
            """;

    private final HttpServer server;
    private final byte[] applications;
    private final AtomicInteger registrations = new AtomicInteger();
    private volatile boolean isBroken;

    Registry(GossipNode running) throws IOException {
        applications = APPLICATIONS
                .replace("PORT", String.valueOf(running.address().port()))
                .getBytes(StandardCharsets.UTF_8);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/eureka/apps", this::answer);
        server.start();
    }

    /** Returns the arguments that connect an application to this registry. */
    List<String> arguments(String profile) {
        return List.of(
                "--spring.profiles.active=" + profile,
                "--eureka.client.enabled=true",
                "--eureka.client.healthcheck.enabled=true",
                "--eureka.client.service-url.defaultZone=http://127.0.0.1:"
                        + server.getAddress().getPort() + "/eureka/");
    }

    int registrations() {
        return registrations.get();
    }

    void setBroken(boolean broken) {
        isBroken = broken;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (isBroken) {
                exchange.sendResponseHeaders(503, -1);
            } else if (exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, applications.length);
                exchange.getResponseBody().write(applications);
            } else if (exchange.getRequestMethod().equals("POST")) {
                registrations.incrementAndGet();
                exchange.sendResponseHeaders(204, -1);
            } else {
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
