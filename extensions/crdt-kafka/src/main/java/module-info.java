// SPDX-License-Identifier: Apache-2.0
/** Objects that are spread over shards, which are kept and shared by Apache Kafka. */
module org.crdt4j.kafka {
    requires transitive org.crdt4j.core;
    requires static transitive org.jspecify;
    requires static com.google.errorprone.annotations;
    requires org.crdt4j.spaces;
    requires transitive kafka.clients;
    requires org.slf4j; // for kafka.clients, which is an automatic module and so requires nothing

    exports org.crdt4j.kafka;
}
