// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.Map;
import org.crdt4j.net.internal.BoundedMap;

/**
 * Limits how often one source may connect: a number of times at once, and a number of times per second after that. A source is an IPv4
 * address or the first half of an IPv6 address, because a host can choose the second half freely. Not thread-safe.
 *
 * <p>Keeps the latest thousand sources; a source that was dropped starts again with a full allowance.
 */
public final class AcceptRate {
    private static final int REMEMBERED = 1000;
    private static final int NETWORK_GROUPS = 4;

    /** What a source has left, as of the time {@code since}. */
    private record Allowance(double left, long since) {}

    private final int burst;
    private final double perNano;
    private final Map<String, Allowance> allowances = BoundedMap.leastRecentlyUsed(REMEMBERED);

    /**
     * Starts with a full allowance for every source.
     *
     * @param burst how many connections are accepted at once
     * @param perSecond how many per second after that
     */
    public AcceptRate(int burst, int perSecond) {
        this.burst = burst;
        perNano = perSecond / 1e9;
    }

    /**
     * Decides on an incoming connection, and counts it if it is accepted.
     *
     * @param host the address of the source
     * @param now the time
     * @return whether to accept it
     */
    public boolean admits(String host, long now) {
        String source = source(host);
        Allowance allowance = allowances.getOrDefault(source, new Allowance(burst, now));
        double left = Math.min(burst, allowance.left() + (now - allowance.since()) * perNano);
        boolean admitted = left >= 1;
        allowances.put(source, new Allowance(admitted ? left - 1 : left, now));
        return admitted;
    }

    /* the JDK writes an IPv6 address in full, without "::" */
    private static String source(String host) {
        int end = -1;
        for (int group = 0; group < NETWORK_GROUPS; group++) {
            end = host.indexOf(':', end + 1);
            if (end < 0) {
                return host;
            }
        }
        return host.substring(0, end);
    }
}
