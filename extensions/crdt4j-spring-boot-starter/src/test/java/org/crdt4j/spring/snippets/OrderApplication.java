// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import java.util.Collection;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class OrderApplication {

    private final ReplicatedMap<String, Order> orders;

    public OrderApplication(Replica replica) {
        orders = replica.map("orders");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(OrderApplication.class, arguments);
    }

    @PostMapping("/orders")
    public void add(@RequestBody Order order) {
        orders.put(order.id(), order);
    }

    @GetMapping("/orders")
    public Collection<Order> orders() {
        return orders.snapshot().values();
    }
}
