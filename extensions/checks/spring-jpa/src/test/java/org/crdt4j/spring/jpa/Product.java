// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.jpa;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Product {

    @Id
    String name;

    int cents;
}
