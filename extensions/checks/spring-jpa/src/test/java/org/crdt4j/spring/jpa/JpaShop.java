// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.jpa;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.snippets.Carts;
import org.crdt4j.spring.snippets.Order;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The cart of the manual behind a query of JPA, with the defaults of Spring Boot: open-in-view, and a pool of ten connections. */
@SpringBootApplication
@EnableCaching
@RestController
class JpaShop {

    /** What the next request to {@code /run} does. */
    final AtomicReference<Runnable> work = new AtomicReference<>();

    private final Products products;
    private final Catalog catalog;
    private final Carts carts;

    JpaShop(Products products, Catalog catalog, Spaces spaces) {
        this.products = products;
        this.catalog = catalog;
        carts = new Carts(spaces);
    }

    @PostMapping("/cart/{user}")
    CompletableFuture<Void> add(@PathVariable("user") String user, @RequestBody Order order) {
        Product product = products.findById(order.item()).orElseThrow();
        catalog.price(product.name);
        return carts.add(() -> user, order);
    }

    @PostMapping("/run")
    void run() {
        work.get().run();
    }

    @GetMapping("/thread")
    String thread() {
        return Thread.currentThread().toString();
    }

    @GetMapping("/price/{item}")
    int price(@PathVariable("item") String item) {
        return catalog.price(item);
    }

    /** Another thread changes the price after this request has read the product. The request then goes on in a third thread. */
    @GetMapping("/overtaken/{item}")
    Callable<Integer> overtaken(@PathVariable("item") String item) {
        int cents = products.findById(item).orElseThrow().cents;
        CompletableFuture.runAsync(() -> catalog.change(item, cents + 1), task -> new Thread(task).start())
                .join();
        return () -> catalog.price(item);
    }

    /** Clears the labels, and returns the different results of two calls. */
    @PostMapping("/labels/{item}")
    String reloadLabel(@PathVariable("item") String item, @RequestParam("readFirst") boolean readsFirst) {
        if (readsFirst) {
            products.findAll();
        }
        catalog.clearLabels();
        products.findAll();
        return Stream.of(catalog.label(item), catalog.label(item)).distinct().collect(Collectors.joining(", "));
    }
}
