// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import java.util.Map;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

public class Prices {

    private final Map<String, Integer> database;

    public Prices(Map<String, Integer> database) {
        this.database = database;
    }

    @Cacheable("prices")
    public int price(String item) {
        return database.get(item);
    }

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public void change(String item, int price) {
        database.put(item, price);
    }
}
