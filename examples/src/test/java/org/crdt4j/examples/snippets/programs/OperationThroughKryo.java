// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.serial.CrdtSerializer;

/** Needs the artifact {@code com.esotericsoftware:kryo}. */
public class OperationThroughKryo {
    public static void main(String[] arguments) {
        // snippet: operations-kryo
        record Item(String name, int amount) {}

        Codec codec = Codec.builder().register(Item.class, 100).build();
        var dublin = new OpReplica<>(OpAddWinsSet.<Item>type(), codec);
        var madrid = new OpReplica<>(OpAddWinsSet.<Item>type(), codec);

        Kryo kryo = new Kryo();
        kryo.register(Item.class);
        CrdtSerializer.register(kryo); // registers Tagged and the operations

        Output out = new Output(256, -1);
        kryo.writeObject(out, dublin.update(set -> set.add(new Item("tea", 2))));

        @SuppressWarnings("unchecked")
        Tagged<OpAddWinsSet.Operation<Item>> received = kryo.readObject(new Input(out.toBytes()), Tagged.class);
        madrid.receive(received);
        IO.println(madrid.object().value()); // prints [Item[name=tea, amount=2]]
        // end
    }
}
