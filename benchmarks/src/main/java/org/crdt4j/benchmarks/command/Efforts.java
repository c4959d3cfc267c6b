// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

/** Determines the effort for each benchmark of a request. Quick runs must finish within ten minutes, including all peers. */
final class Efforts {

    private static final int GIB = 1024;
    private static final int LARGE = 100_000;
    private static final int MILLION = 1_000_000;

    private static final Effort QUICK = new Effort(1, 2, 4, 250, GIB);
    private static final Effort QUICK_PEER = new Effort(1, 2, 3, 150, GIB);
    /** Some invocations take ten seconds, so there is only one iteration. */
    private static final Effort QUICK_LARGE_PEER = new Effort(1, 1, 1, 400, GIB);

    private static final Effort QUICK_DELIVERY = new Effort(1, 1, 3, 500, 3 * GIB);
    private static final Effort FULL = new Effort(2, 3, 5, 500, 4 * GIB);
    private static final Effort FULL_PEER = new Effort(2, 2, 3, 400, 4 * GIB);
    private static final Effort FULL_MILLION = new Effort(2, 2, 4, 500, 6 * GIB);
    private static final Effort FULL_DELIVERY = new Effort(2, 2, 4, 1_000, 4 * GIB);
    private static final Effort CHECK = new Effort(2, 2, 4, 300, GIB);
    private static final Effort QUICK_CURVE = new Effort(1, 2, 3, 250, 2 * GIB);
    private static final Effort CURVE = new Effort(1, 3, 5, 400, 4 * GIB);
    private static final Effort LONG_CURVE = new Effort(1, 1, 3, 1_000, 10 * GIB);
    private static final Effort WORST = new Effort(1, 3, 5, 400, 4 * GIB);
    private static final Effort QUICK_WORST = new Effort(1, 2, 3, 250, 2 * GIB);

    /** Some are one long invocation, so each iteration counts. */
    private static final Effort TEXT = new Effort(1, 10, 10, 300, 2 * GIB);

    private static final Effort OBJECTS = new Effort(1, 3, 5, 300, 2 * GIB);
    /** The path of an update is long: with two cores, the JVM needs three seconds to compile it. */
    private static final Effort UPDATES = new Effort(1, 9, 7, 400, 2 * GIB);

    private static final Effort CHANGES = new Effort(1, 7, 5, 400, 2 * GIB);
    private static final Effort BARE_CHANGES = new Effort(1, 4, 7, 250, 2 * GIB);

    private static final Effort QUICK_OBJECTS = new Effort(1, 2, 3, 250, 2 * GIB);

    private final Request.Mode mode;
    private final boolean isCheck;

    private Efforts(Request request) {
        mode = request.mode();
        isCheck = request.task() == Request.Task.CHECK;
    }

    static Efforts of(Request request) {
        return new Efforts(request);
    }

    /** Returns the effort for ours and the floor, which all other figures are compared with. */
    Effort ours(int size) {
        return isCheck ? CHECK : of(QUICK, size >= MILLION ? FULL_MILLION : FULL);
    }

    /** Returns the effort for peers, whose figures need less precision. */
    Effort peer(int size) {
        return of(size >= LARGE ? QUICK_LARGE_PEER : QUICK_PEER, FULL_PEER);
    }

    Effort delivery() {
        return of(QUICK_DELIVERY, FULL_DELIVERY);
    }

    Effort tree() {
        return of(QUICK, FULL);
    }

    Effort text() {
        return of(TEXT, TEXT);
    }

    Effort curve(int size) {
        return of(size > LARGE ? QUICK_CURVE.withHeap(4 * GIB) : QUICK_CURVE, size > MILLION ? LONG_CURVE : CURVE);
    }

    Effort worst() {
        return of(QUICK_WORST, WORST);
    }

    Effort objects(int size) {
        Effort effort = of(QUICK_OBJECTS, OBJECTS);
        return size >= MILLION ? effort.withHeap(5 * GIB) : effort;
    }

    Effort updates(int size) {
        Effort effort = of(QUICK_OBJECTS, UPDATES);
        return size >= MILLION ? effort.withHeap(5 * GIB) : effort;
    }

    Effort changes(boolean isStandAlone) {
        return of(QUICK_OBJECTS, isStandAlone ? BARE_CHANGES : CHANGES);
    }

    private Effort of(Effort quick, Effort full) {
        return switch (mode) {
            case QUICK -> quick;
            case FULL -> full;
            case SMOKE -> Effort.SMOKE;
        };
    }
}
