// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.DotMap;
import org.crdt4j.crdt.Causal;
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
        if (!root.isVacant() && (replaces || Remainders.isDeleted(root)) && isRemoved()) {
            plan.afterRemoval(root::clear, rest -> compare(before, after, rest));
            return plan.run();
        }
        if (before instanceof Read.Refused hidden && new NeededValues(policy).lacksProperty(hidden)) {
            new NeededValues(policy).checkReplaceable("the document", hidden, after, plan); // find has not shown it
        }
        compare(before, after, plan);
        return plan.run();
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
                needed.ifPresent(root::markSeen);
                plan.additions
                        .witness()
                        .filter(field -> !field.equals(needed.orElse(null)))
                        .ifPresent(root::markSeen);
            });
        }
        if (plan.purpose == WritePlan.Purpose.REPLACEMENT && HiddenParts.mayHaveRemainders(root)) {
            plan.add(() -> HiddenParts.clearRemainders(policy, root));
        }
        new Presence(policy).ensureIn(root, plan);
    }
}
