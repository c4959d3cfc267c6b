// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.DotMap;
import org.crdt4j.crdt.Causal;
import org.crdt4j.map.KeyRole;
import org.crdt4j.map.KeyStore;

/** Reads and writes the record of a whole document, by the rule of {@link Remainders}. */
final class OutermostRecord {

    private static final List<List<String>> ROOT = List.of(List.of());

    private final Document root;
    private final Policy<?> policy;
    private final Remainders rule;

    OutermostRecord(Document root, Policy<?> unbound) {
        this.root = root;
        policy = root.bound(unbound);
        rule = new Remainders(policy);
    }

    /** Returns the record. An absent one is read like a document without fields. */
    Read read() {
        Read read = rule.ofDocument(root);
        return read == Read.None.REMOVED ? policy.absent(1) : read;
    }

    Optional<Object> find() {
        Read read = root.isVacant() ? Read.None.ABSENT : rule.ofDocument(root);
        return read instanceof Read.None || new NeededValues(policy).lacksProperty(read)
                ? Optional.empty()
                : Optional.of(read.orThrow());
    }

    /** Returns whether a deletion has left a part of the record. */
    boolean isRemoved() {
        return rule.ofDocument(root) == Read.None.REMOVED;
    }

    Causal<DotMap<Field, KeyStore<FieldStore>>> write(WritePlan.Purpose purpose, Read before, Object after) {
        WritePlan plan = new WritePlan(root, purpose);
        boolean replaces = purpose == WritePlan.Purpose.REPLACEMENT;
        if (!replaces && before.is(after)) {
            policy.compare(ROOT, before, after, plan.part()); // this only checks the record
            return plan.run();
        }
        /* What an expiry has left is no deleted record, and the rest of it may still be written back. */
        if (!root.isVacant() && (replaces || (Remainders.isDeleted(root) && !root.hasExpired())) && isRemoved()) {
            plan.afterRemoval(root::clear, rest -> compare(before, after, rest));
            return plan.run();
        }
        if (before instanceof Read.Refused hidden && new NeededValues(policy).lacksProperty(hidden)) {
            new NeededValues(policy).checkReplaceable("the document", hidden, after, plan); // find has not shown it
        }
        /* Content that has not arrived yet, or may be written back, would count twice. */
        boolean isNew = purpose == WritePlan.Purpose.CHANGE && root.wasEmptied() && !root.hasExpired();
        compare(isNew ? startOfNewRecord(before, after) : before, after, plan);
        return plan.run();
    }

    /* A changed copy that brings back the registers of a deleted record brings back its counts, texts and collections too. */
    private Read startOfNewRecord(Read copy, Object after) {
        Read absent = policy.absent(1);
        boolean hasMoreThanRegisters = policy.components().stream()
                .anyMatch(each -> each.field().kind() != Kind.REGISTER
                        && !policy.valueOf(each, absent)
                                .is(policy.valueOf(each, copy).orNull()));
        return hasMoreThanRegisters && rule.leftBy(List.of(), copy, after).isEmpty() ? absent : copy;
    }

    private void compare(Read before, Object after, WritePlan plan) {
        policy.compare(ROOT, before, after, plan);
        if (plan.purpose == WritePlan.Purpose.TRIAL) {
            return;
        } else if (root.isVacant() || Remainders.isDeleted(root)) {
            if (!root.isVacant() && !plan.isEmpty()) {
                plan.add(() -> rule.rewriteRegisters(root, ROOT));
            }
        } else if (rule.leftBy(List.of(root), before, after).isPresent()) {
            for (Component component : policy.components()) { // an edit within a list or a map has to leave a dot too
                if (!component.isOptional()) {
                    plan.additions.ofNested(Place.all(root, ROOT, component.storedNames()), true);
                }
            }
        } else if (!plan.isEmpty()) {
            plan.additions.ofEditedRecord(() -> rule.witnessIn(root, after));
            Optional<Field> needed = new NeededValues(policy).unchangedField(root, before, after);
            plan.afterUpdates(() -> {
                needed.ifPresent(field -> root.mark(field, KeyRole.NEEDED));
                plan.additions
                        .witness()
                        .filter(field -> !field.equals(needed.orElse(null)))
                        .ifPresent(field -> root.mark(field, KeyRole.WITNESS));
            });
        }
        if (plan.purpose == WritePlan.Purpose.REPLACEMENT && HiddenParts.mayHaveRemainders(root)) {
            plan.add(() -> HiddenParts.clearRemainders(policy, root));
        }
        new Presence(policy).ensureIn(root, plan);
    }
}
