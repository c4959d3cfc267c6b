// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.crdt4j.testkit.proxy.FaultProxy;
import org.crdt4j.testkit.proxy.FrameFaults;

/** The sites of a run. All sites work at the same time; a request waits for all answers. Not thread-safe. */
public final class Fleet implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 5;
    private static final int SEEDS = 3;

    /* Indexes of the fields in a site's status. */
    private static final int VERSION = 0;

    private static final int BYTES_SENT = 1;
    private static final int PEERS = 2;

    private final Map<String, SiteClient> sites = new LinkedHashMap<>();
    private final List<FaultProxy> proxies = new ArrayList<>();

    /* The groups of sites that are connected with each other. */
    private List<List<String>> sides = List.of();

    private Fleet() {}

    /**
     * Starts sites and connects them.
     *
     * @param directories the directory for the files of each site, by site name
     * @param faults what happens to messages between the sites
     * @return the fleet
     * @throws IOException if a site cannot be started
     */
    static Fleet start(Map<String, Path> directories, SiteStarter starter, FrameFaults faults) throws IOException {
        var fleet = new Fleet();
        try {
            for (Map.Entry<String, Path> entry : directories.entrySet()) {
                String label = entry.getKey();
                fleet.sites.put(label, new SiteClient(label, starter.start(label, entry.getValue())));
            }
            fleet.sides = List.of(fleet.labels());
            fleet.connect(faults);
            fleet.meet();
            return fleet;
        } catch (IOException | RuntimeException e) {
            fleet.close();
            throw e;
        }
    }

    /** Starts sites that find each other without proxies. */
    static Fleet startApart(Map<String, Path> directories, SiteStarter starter) throws IOException {
        var fleet = new Fleet();
        try {
            for (Map.Entry<String, Path> entry : directories.entrySet()) {
                String label = entry.getKey();
                fleet.sites.put(label, new SiteClient(label, starter.start(label, entry.getValue())));
            }
            fleet.askAll("start", List.of("-"));
            return fleet;
        } catch (IOException | RuntimeException e) {
            fleet.close();
            throw e;
        }
    }

    /** Kills a site while it processes events, restarts it, and delivers the unconfirmed events again. */
    void deliverAndKill(List<Arrival> arrivals, String label, SiteStarter starter, Path directory) throws IOException {
        List<Arrival> its = arrivals.stream()
                .filter(arrival -> arrival.site().equals(label))
                .toList();
        ask(its);
        site(label).kill();
        var again = new SiteClient(label, starter.start(label, directory));
        sites.put(label, again);
        again.call("start", List.of("-"));
        deliver(arrivals);
    }

    /* The sites connect to each other through the proxies, since each site advertises the address of its proxy. */
    private void connect(FrameFaults faults) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (SiteClient site : sites.values()) {
            FaultProxy proxy = FaultProxy.listen(faults.withSeed(faults.seed() + proxies.size()));
            proxies.add(proxy);
            List<String> fields = new ArrayList<>(List.of(proxy.address()));
            fields.addAll(addresses.subList(0, Math.min(SEEDS, addresses.size())));
            proxy.forwardTo(site.call("start", fields).get(0));
            addresses.add(proxy.address());
        }
    }

    /* A site that knows only its seeds would be isolated as soon as those are cut off. */
    private void meet() throws IOException {
        String others = Integer.toString(sites.size() - 1);
        waitUntil("find each other", labels(), PEERS, known -> known.equals(Set.of(others)));
    }

    /**
     * Returns the sites.
     *
     * @return their names, in the order in which they were started
     */
    public List<String> labels() {
        return List.copyOf(sites.keySet());
    }

    /** Delivers events, to each site in order. */
    void deliver(List<Arrival> arrivals) throws IOException {
        for (String label : ask(arrivals)) {
            site(label).answer();
        }
    }

    /* Returns the sites that have to answer. */
    private Set<String> ask(List<Arrival> arrivals) throws IOException {
        Map<String, List<String>> parts = new LinkedHashMap<>();
        sites.keySet().forEach(label -> parts.put(label, new ArrayList<>()));
        for (Arrival arrival : arrivals) {
            List<String> part = parts.get(arrival.site());
            if (part == null) {
                throw new IllegalArgumentException("no site " + arrival.site());
            }
            part.add(String.join(SiteServer.UNIT_SEPARATOR, arrival.fields()));
        }
        parts.values().removeIf(List::isEmpty);
        for (Map.Entry<String, List<String>> part : parts.entrySet()) {
            site(part.getKey()).ask("events", part.getValue());
        }
        return parts.keySet();
    }

    private SiteClient site(String label) {
        SiteClient site = sites.get(label);
        if (site == null) {
            throw new IllegalArgumentException("no site " + label);
        }
        return site;
    }

    /**
     * Sends a request to one site.
     *
     * @param label its name
     * @param question see {@link Site#answer}
     * @param fields the arguments of the request
     * @return the answer
     * @throws IOException if the site fails
     */
    public List<String> ask(String label, String question, List<String> fields) throws IOException {
        return site(label).call(question, fields);
    }

    /**
     * Sends a request to all sites at the same time.
     *
     * @param question see {@link Site#answer}
     * @param fields the arguments of the request
     * @return the answers by the names of the sites
     * @throws IOException if a site fails
     */
    public Map<String, List<String>> askAll(String question, List<String> fields) throws IOException {
        for (SiteClient site : sites.values()) {
            site.ask(question, fields);
        }
        Map<String, List<String>> answers = new LinkedHashMap<>();
        for (SiteClient site : sites.values()) {
            answers.put(site.label(), site.answer());
        }
        return answers;
    }

    /**
     * Cuts all links between two sides.
     *
     * @param isWest selects the sites of one side by name
     * @throws IOException if a site fails
     */
    void cut(Predicate<String> isWest) throws IOException {
        sides = List.of(
                sites.keySet().stream().filter(isWest).toList(),
                sites.keySet().stream().filter(isWest.negate()).toList());
        for (SiteClient site : sites.values()) {
            boolean west = isWest.test(site.label());
            site.ask(
                    "cut",
                    sites.keySet().stream()
                            .filter(other -> isWest.test(other) != west)
                            .toList());
        }
        for (SiteClient site : sites.values()) {
            site.answer();
        }
    }

    void heal() throws IOException {
        sides = List.of(labels());
        askAll("heal", List.of());
    }

    /**
     * Waits until all sites have the same version, which then includes all events of all sites.
     *
     * @return how long it took
     * @throws IOException if a site fails, or if they do not converge in time
     */
    public Duration converge() throws IOException {
        return converge(sites.keySet());
    }

    /**
     * Waits until all sites that are connected with each other have the same version.
     *
     * @throws IOException if a site fails, or if they do not converge in time
     */
    public void convergeWithinSides() throws IOException {
        for (List<String> side : sides) {
            converge(side);
        }
    }

    private Duration converge(Collection<String> labels) throws IOException {
        return waitUntil("agree", labels, VERSION, versions -> versions.size() <= 1);
    }

    /* Polls one status field of some sites until the set of different answers meets a condition. */
    private Duration waitUntil(String what, Collection<String> labels, int field, Predicate<Set<String>> isSo)
            throws IOException {
        long start = System.nanoTime();
        while (true) {
            Map<String, List<String>> labelsByAnswer = new TreeMap<>();
            askAll("status", List.of()).forEach((label, status) -> {
                if (labels.contains(label)) {
                    labelsByAnswer
                            .computeIfAbsent(status.get(field), answer -> new ArrayList<>())
                            .add(label);
                }
            });
            if (isSo.test(labelsByAnswer.keySet())) {
                return Duration.ofNanos(System.nanoTime() - start);
            }
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IOException(
                        "the sites did not " + what + " within " + TIMEOUT.toSeconds() + " s: " + labelsByAnswer);
            }
            pauseUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    Map<String, Long> bytesSent() throws IOException {
        Map<String, Long> bytes = new LinkedHashMap<>();
        askAll("status", List.of()).forEach((label, status) -> bytes.put(label, Long.valueOf(status.get(BYTES_SENT))));
        return bytes;
    }

    /** Returns what the proxies did to messages between the sites. */
    FrameFaults.Counts faults() {
        return proxies.stream().map(FaultProxy::counts).reduce(FrameFaults.Counts.NONE, FrameFaults.Counts::plus);
    }

    void write() throws IOException {
        askAll("write", List.of());
    }

    static void pauseUntil(long nanoTime) throws IOException {
        try {
            TimeUnit.NANOSECONDS.sleep(nanoTime - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        // In parallel, since each site announces its departure to the others.
        sites.values().parallelStream().forEach(SiteClient::close);
        proxies.forEach(FaultProxy::close);
    }
}
