// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.payments;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.SourceId;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedConfirmationSet;
import org.crdt4j.replica.ReplicatedStageRegister;

/**
 * The payments from the view of one service. Each service receives the events of its own role, in any order and more than once, and
 * confirms or rejects payments. A payment is pending until all services have confirmed it; the cashier then pays it, once.
 *
 * <p>An event is identified by its place in the log of its case, so a redelivery counts once. It takes effect only after all earlier events
 * of the case are known, from whichever service, since they determine the round that it belongs to. Not thread-safe, but the replica is.
 */
public final class Payments {

    /** The service that accepts the customer's request, and pays. */
    public static final String CASHIER = "checkout";

    /** The services that must confirm each payment. */
    public static final Set<String> CONFIRMERS = Set.of("risk", "ledger", "bank");

    private static final Codec CODEC = Codec.builder()
            .register(CaseEvent.class, Codec.Builder.FIRST_ID)
            .register(CaseEvent.Action.class, Codec.Builder.FIRST_ID + 1)
            .build();

    private static final Stages STAGES = Stages.builder()
            .path("pending", "confirmed", "paid", "disputed")
            .path("pending", "rejected", "disputed")
            .build();
    private static final String PAYMENT = "payment";
    static final String LOG = "log/";

    final Replica replica;
    private final String role;
    private final Map<String, Rounds> known = new HashMap<>();

    /** Opens a replica with the classes and types of this example registered, including those that a peer may use first. */
    public static Replica open(String name) {
        return Replica.builder(name)
                .codec(CODEC)
                .type(StageRegister.of(PAYMENT, STAGES))
                .open();
    }

    /**
     * Creates the view of a service.
     *
     * @param replica holds the payments; opened with {@link #open}
     * @param role the service
     */
    public Payments(Replica replica, String role) {
        this.replica = replica;
        this.role = role;
    }

    /**
     * Accepts an event, or a redelivery of one.
     *
     * @param time when it happened
     * @return whether it was new here
     */
    public boolean take(String paymentCase, Instant time, CaseEvent event) {
        SourceId place = new SourceId(LOG + paymentCase, 0, event.number() - 1);
        List<SourceId> before =
                event.number() == 1 ? List.of() : List.of(new SourceId(place.topic(), 0, place.offset() - 1));
        var at = HybridTimestamp.of(time.toEpochMilli(), 0);
        return replica.operations(LOG + paymentCase, OpCausalLog.<CaseEvent>type())
                .accept(place, time, log -> log.appendRecorded(event, at, before));
    }

    /** Processes the new events of this service. Call it after each batch of events, and periodically. */
    public void act() {
        for (String name : replica.names()) {
            if (name.startsWith(LOG)) {
                String paymentCase = name.substring(LOG.length());
                Rounds rounds = known.computeIfAbsent(paymentCase, key -> new Rounds());
                List<CaseEvent> events = events(name);
                events.subList(rounds.size(), events.size()).forEach(event -> act(paymentCase, rounds, event));
            }
        }
    }

    /** Returns the events of a case that do not wait for others, in order. */
    List<CaseEvent> events(String log) {
        return replica.operations(log, OpCausalLog.<CaseEvent>type())
                .read(posts -> posts.entries().stream().map(LogEntry::item).toList());
    }

    private void act(String paymentCase, Rounds rounds, CaseEvent event) {
        boolean counts = rounds.add(event);
        if (!counts || !event.role().equals(role)) {
            return; // another service processes this event
        }
        String round = paymentCase + "/" + rounds.count();
        switch (event.action()) {
            case SUBMIT -> {
                ReplicatedConfirmationSet<String> confirmations = confirmations(round);
                confirmations.seal(CONFIRMERS);
                confirmations.whenConfirmed(() -> pay(paymentCase, round));
            }
            case CONFIRM -> confirmations(round).confirm(role);
            case REJECT -> stage(round).advance("rejected");
        }
    }

    /* Runs at the cashier only, once per round. */
    private void pay(String paymentCase, String round) {
        if (stage(round).hasReached("rejected") || timesPaid(paymentCase) > 0) {
            return;
        }
        stage(round).advance("paid");
        replica.growOnlyCounter("paid/" + paymentCase).increment();
    }

    ReplicatedConfirmationSet<String> confirmations(String round) {
        return replica.confirmationSet("confirmations/" + round);
    }

    ReplicatedStageRegister stage(String round) {
        return replica.stageRegister("stage/" + round, PAYMENT, STAGES);
    }

    long timesPaid(String paymentCase) {
        return replica.growOnlyCounter("paid/" + paymentCase).value();
    }
}
