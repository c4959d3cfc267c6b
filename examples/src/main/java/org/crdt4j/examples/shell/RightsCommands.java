// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.replica.Replica;

/** The commands for the rights of bounded counters. */
record RightsCommands(Replica replica, GossipNode node, Consumer<String> out) {

    /** Prints the rights of each identity. */
    void show(String name) throws ShellException {
        if (!replica.names().contains(name)) {
            throw new ShellException("there is no object " + name);
        }
        var counter = replica.boundedCounter(name);
        Map<ReplicaId, BigInteger> overdrafts = counter.overdrafts();
        counter.rights().forEach((owner, rights) -> {
            String overdraft = overdrafts.containsKey(owner) ? ", overdrawn by " + overdrafts.get(owner) : "";
            out.accept(owner + " (" + nameOf(owner) + "): " + rights + overdraft);
        });
    }

    private String nameOf(ReplicaId owner) {
        if (owner.equals(replica.id())) {
            return "this replica";
        }
        return node.holderOf(owner)
                .map(member -> member.name() + ", " + member.state())
                .orElse("no member");
    }

    /** Takes the rights of the departed members with a name, or of an identity. */
    void reclaim(String who) throws ShellException {
        List<MemberStatus> members = node.members();
        Set<ReplicaId> gone = new TreeSet<>();
        members.stream()
                .filter(member -> PrintableText.escape(member.name()).equals(who)
                        && !member.state().isPresent())
                .forEach(member -> gone.add(member.id()));
        Optional<ReplicaId> named = identity(who);
        named.ifPresent(gone::add);
        if (gone.isEmpty()) {
            throw new ShellException("no departed member is called " + who + "; rights NAME lists identities");
        }
        if (named.filter(node::isInUse).isPresent()
                || members.stream().anyMatch(member -> member.state().isPresent() && gone.contains(member.id()))) {
            throw new ShellException(who + " is a live member: it can transfer its rights itself");
        }
        Map<String, BigInteger> taken = new TreeMap<>();
        gone.forEach(each ->
                replica.reclaimRights(each).forEach((name, rights) -> taken.merge(name, rights, BigInteger::add)));
        taken.forEach((name, rights) -> out.accept(name + ": reclaimed " + rights));
        if (taken.isEmpty()) {
            out.accept(who + " has no rights");
        }
    }

    /* A retired identity is in no version any more, so the text is parsed. */
    private static Optional<ReplicaId> identity(String text) {
        if (!text.matches("[0-9a-f]{1,16}(\\.[0-9]{1,9})?")) {
            return Optional.empty();
        }
        int dot = text.indexOf('.');
        long id = Long.parseUnsignedLong(dot < 0 ? text : text.substring(0, dot), 16);
        return Optional.of(new ReplicaId(id, dot < 0 ? 0 : Integer.parseInt(text.substring(dot + 1))));
    }
}
