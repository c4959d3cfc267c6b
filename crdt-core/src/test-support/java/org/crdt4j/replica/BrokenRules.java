// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.Retirements;
import org.crdt4j.replica.store.SyncRules;

/** The rules, each time with one of them left out. The simulations must notice every one. */
public enum BrokenRules {
    NO_FLOOR("a peer below the floor is answered from the index") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean isBelowFloor(VersionVector seen, VersionVector floor) {
                    return false;
                }
            };
        }
    },

    FLOOR_NOT_INHERITED("a scan does not take over the floor") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public VersionVector inheritFloor(VersionVector mine, VersionVector theirs) {
                    return mine;
                }
            };
        }
    },

    NO_HEADER_IN_JOINS("a row is joined without its sender's version") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public DotCover senderSaw(VersionVector clock, DotCover header) {
                    return clock;
                }
            };
        }
    },

    NO_VERSION_IN_JOINS("a row is joined without the receiver's version") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public DotCover receiverSaw(MutableCausalContext clock, DotCover received) {
                    return clock;
                }
            };
        }
    },

    HOLES_APPLIED("deltas are applied over holes") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean isMissing(long previous, long known) {
                    return false;
                }
            };
        }
    },

    ADVANCE_BY_PART("the version grows by a part of an answer") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean isComplete(int received, int total) {
                    return true;
                }
            };
        }
    },

    APPLIED_HALF("of an event on several objects those parts are applied that can be") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean isApplicable(int ready, int parts) {
                    return ready > 0;
                }
            };
        }
    },

    DEPENDENCIES_IGNORED("a transaction does not wait for what its author had of its objects") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean lacksDependency(long named, long known) {
                    return false;
                }
            };
        }
    },

    SENT_APART("an answer brings one by one what was changed together") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean travelTogether() {
                    return false;
                }
            };
        }
    },

    RETIRED_COUNTED_TWICE("what a retired replica has made is taken for new by whoever has left it out") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public VersionVector seenBy(VersionVector version, Retirements retirements) {
                    return version;
                }
            };
        }
    },

    RETIRED_TOO_EARLY("a retirement is believed by those who lack what it stands for") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean retiresByAnswersOnly() {
                    return false;
                }
            };
        }
    },

    WAITING_TAKEN_FOR_DONE("an answer leaves out objects on which the peer has events that wait for others") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public CausalContext effective(CausalContext beyond) {
                    return beyond;
                }
            };
        }
    },

    IDENTITY_REUSED("an identity is used again after its state was lost") {
        @Override
        SyncRules rules() {
            return new SyncRules() {
                @Override
                public boolean isDuplicate(long ownEventsAtPeer, long ownEvents) {
                    return false;
                }
            };
        }
    };

    private final String fault;

    BrokenRules(String fault) {
        this.fault = fault;
    }

    abstract SyncRules rules();

    /** Prepares a replica that works by these rules. */
    public ReplicaBuilder breakRules(ReplicaBuilder builder) {
        return builder.rules(rules());
    }

    @Override
    public String toString() {
        return fault;
    }
}
