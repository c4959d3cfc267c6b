// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

/** An application of Spring Boot with a node and a cache. Its report is that of its health entry. */
final class StarterPart implements Part {

    @EnableAutoConfiguration
    @EnableCaching
    static class Application {}

    private final ConfigurableApplicationContext context;
    private final Replica replica;
    private final GossipNode node;
    private final Cache cache;
    private final HealthIndicator health;
    private final AtomicLong heard = new AtomicLong();
    private int writes;

    StarterPart(String name, String cluster, String address, String seed) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setRegisterShutdownHook(false);
        context = application.run(
                "--spring.main.web-application-type=none",
                "--spring.main.banner-mode=off",
                "--crdt4j.name=" + name,
                "--crdt4j.node.cluster=" + cluster,
                "--crdt4j.node.listen=" + address,
                "--crdt4j.node.seeds=" + seed,
                "--crdt4j.cache.enabled=true");
        replica = context.getBean(Replica.class);
        node = context.getBean(GossipNode.class);
        cache = context.getBean(CacheManager.class).getCache("prices");
        health = context.getBean("crdt4jHealthIndicator", HealthIndicator.class);
        replica.set(Content.ELEMENTS).onChange(change -> heard.incrementAndGet());
    }

    /** Also uses the cache, so that evictions are on their way during a shortage. */
    @Override
    public CompletableFuture<?> write(String element) {
        cache.get(writes++ % 7, () -> element);
        cache.evict(writes % 5);
        return node.confirm(
                1, NodePart.CONFIRMATION, () -> replica.update(transaction -> Content.add(transaction, element)));
    }

    @Override
    public Content content() {
        return Content.in(replica);
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        Map<String, Object> details = health.health().getDetails();
        return Stream.of(Reports.STOPPED, "threadFailure")
                .filter(details::containsKey)
                .map(detail -> detail + ": " + details.get(detail) + "; ")
                .collect(Collectors.joining());
    }

    @Override
    public String figures() {
        return health.health() + " " + node.members();
    }

    @Override
    public Object answer(String command) {
        String[] words = command.split(" ", 2);
        return switch (words[0]) {
            case "load" -> cache.get("tea", () -> words[1]);
            case "evict" -> {
                cache.evict("tea");
                yield "";
            }
            case "health" -> isHealthTrue();
            default -> Part.super.answer(command);
        };
    }

    /* Only a replica that has stopped may be DOWN, and the entry shows each failure of the node. */
    private boolean isHealthTrue() {
        boolean hasNodeFailed = !Reports.of(node).isEmpty();
        Health entry = health.health();
        return entry.getStatus().equals(replica.storageFailure().isEmpty() ? Status.UP : Status.DOWN)
                && (!hasNodeFailed || entry.getDetails().containsKey("threadFailure"));
    }

    @Override
    public void close() {
        context.close();
    }
}
