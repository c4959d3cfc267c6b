// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.SetParams;

/** The same jobs with Redis. Each call is one round trip, and each thread has its own connection, so none waits for a pool. */
final class RedisJobs implements Jobs {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final String address;
    private final InstantSource windowClock;
    private final Duration window;
    private final Queue<Jedis> connections = new ConcurrentLinkedQueue<>();

    @SuppressWarnings("ThreadLocalUsage") // a process has one instance
    private final ThreadLocal<Jedis> connection = ThreadLocal.withInitial(this::connect);

    RedisJobs(String address, InstantSource windowClock, Duration window) {
        this.address = address;
        this.windowClock = windowClock;
        this.window = window;
    }

    private Jedis connect() {
        HostAndPort server = HostAndPort.from(address);
        Jedis jedis = new Jedis(server.getHost(), server.getPort(), TIMEOUT_MILLIS);
        connections.add(jedis);
        return jedis;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean allow(String client) {
        String key = "rate:" + client + ":" + windowClock.millis() / window.toMillis();
        try (Pipeline commands = connection.get().pipelined()) {
            Response<Long> count = commands.incr(key);
            commands.expire(key, window.toSeconds());
            commands.sync();
            return count.get() <= LIMIT;
        }
    }

    @Override
    public boolean isOnline(String user) {
        return connection.get().exists("online:" + user);
    }

    @Override
    public boolean isRevoked(String token) {
        return connection.get().exists("revoked:" + token);
    }

    @Override
    public void put(String key) {
        connection.get().set("mark:" + key, "1", SetParams.setParams().ex(15));
    }

    @Override
    public void connected(String user) {
        connection.get().sadd("online:" + user, "socket");
    }

    @Override
    public void disconnected(String user) {
        connection.get().srem("online:" + user, "socket");
    }

    @Override
    public void revoke(String token, Instant expires) {
        connection.get().set("revoked:" + token, "1", SetParams.setParams().pxAt(expires.toEpochMilli()));
    }

    @Override
    public void awaitPeers() {
        // Redis has a change as soon as its call returns.
    }

    @Override
    public void close() {
        connections.forEach(Jedis::close);
    }
}
