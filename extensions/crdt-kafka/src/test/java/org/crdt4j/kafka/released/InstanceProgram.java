// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.released;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.released.CollectionWorkload;
import org.crdt4j.released.SequenceWorkload;
import org.crdt4j.released.Subjects;

/** Calls only what was released, so it runs on the classes of any version. */
public final class InstanceProgram implements AnyInstance {
    private final Subjects subjects =
            new Subjects(List.of(CollectionWorkload.class.getName(), SequenceWorkload.class.getName()));
    private KafkaObjects objects;

    @Override
    public void open(String name, String instance, Properties kafka) {
        objects = KafkaObjects.builder(name, kafka)
                .instance(instance)
                .shards(1)
                .writeStates(Long.MAX_VALUE, Duration.ofHours(1))
                .patience(Duration.ofMinutes(2))
                .open();
    }

    @Override
    public void fill() {
        objects.confirm(() -> subjects.fill(objects)).join();
    }

    @Override
    public void change(long seed, int changes) {
        Random random = new Random(seed);
        objects.confirm(() -> {
                    for (int change = 0; change < changes; change++) {
                        subjects.change(objects, transaction -> objects.update("any", transaction), random);
                    }
                })
                .join();
    }

    @Override
    public Map<String, String> values() {
        return subjects.values(objects);
    }

    @Override
    public Object objects() {
        return objects;
    }

    @Override
    public void close() {
        objects.close();
    }
}
