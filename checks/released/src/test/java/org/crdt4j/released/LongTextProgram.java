// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Random;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;

/** Uses only the API of the first release that has texts. */
public final class LongTextProgram implements AnyLongText {

    private static Replica open(String name, int maxMessageBytes) {
        Limits limits = Limits.defaults().withMaxMessageBytes(maxMessageBytes);
        return Replica.builder(name)
                .codec(Codec.builder().limits(limits).build())
                .open();
    }

    @Override
    public String send(int words, int maxMessageBytes, List<byte[]> messages) {
        try (Replica sender = open("sender", maxMessageBytes)) {
            ReplicatedText text = sender.text("text");
            Random random = new Random(1);
            for (int word = 0; word < words; word++) {
                int at = random.nextInt(text.length() + 1);
                text.insert(at, "the word " + word);
                text.delete(at + 2, at + 4);
            }
            messages.addAll(sender.deltasSince(VersionVector.empty()));
            return text.toString();
        }
    }

    @Override
    public String receive(int maxMessageBytes, List<byte[]> messages) {
        try (Replica receiver = open("receiver", maxMessageBytes)) {
            messages.forEach(receiver::receive);
            return receiver.text("text").toString();
        }
    }
}
