// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.jpa;

import org.springframework.data.jpa.repository.JpaRepository;

interface Products extends JpaRepository<Product, String> {}
