// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.jpa;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Catalog {

    private final Products products;
    private final AtomicInteger labels = new AtomicInteger();

    Catalog(Products products) {
        this.products = products;
    }

    @Cacheable("prices")
    @Transactional(readOnly = true)
    public int price(String item) {
        return products.findById(item).orElseThrow().cents;
    }

    /** Returns a label that differs for each load. */
    @Cacheable("labels")
    public String label(String item) {
        return products.findById(item).orElseThrow().name + " " + labels.incrementAndGet();
    }

    @CacheEvict(cacheNames = "labels", allEntries = true)
    public void clearLabels() {}

    @CacheEvict(cacheNames = "prices", key = "#p0")
    @Transactional
    public void change(String item, int cents) {
        products.findById(item).orElseThrow().cents = cents;
    }
}
