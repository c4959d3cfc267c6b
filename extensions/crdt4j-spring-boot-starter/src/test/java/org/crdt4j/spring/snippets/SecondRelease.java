// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import org.crdt4j.codec.ClassHistory;
import org.crdt4j.spring.CodecCustomizer;
import org.springframework.context.annotation.Bean;

/** The orders of the quick start with one more component. */
public class SecondRelease {

    public record Order(String id, String item, int amount, String note) {}

    // snippet: spring-history
    @Bean
    static CodecCustomizer orderHistory() {
        ClassHistory history =
                ClassHistory.start("id", "item", "amount").inDocuments().added("note", "");
        return codec -> codec.register(Order.class, 100, history);
    }
    // end
}
