// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.jspecify.annotations.Nullable;

/** The ACLs that an instance needs. */
final class Rights {

    private static final Set<AclOperation> ON_TOPICS = Set.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.DELETE);

    private Rights() {}

    /** Refuses a topic that was described with its authorized operations, unless the broker keeps them to itself. */
    static void check(TopicLayout layout, TopicDescription topic) {
        Set<AclOperation> granted = topic.authorizedOperations();
        if (granted != null && !granted.isEmpty() && !granted.containsAll(ON_TOPICS)) {
            Set<AclOperation> missing = EnumSet.copyOf(ON_TOPICS);
            missing.removeAll(granted);
            throw lacking(layout, missing + " on " + topic.name(), null);
        }
    }

    static KafkaObjectsException lacking(TopicLayout layout, String what, @Nullable Throwable cause) {
        return new KafkaObjectsException(
                Reason.WRONG_TOPIC,
                "this process lacks a right (" + what + "). For all names that begin with '" + layout.name()
                        + ".', grant it Read, Write, Describe, DescribeConfigs and Delete on topics, Write on"
                        + " transactional ids and Read on groups; and Create on topics, if they do not exist",
                cause);
    }
}
