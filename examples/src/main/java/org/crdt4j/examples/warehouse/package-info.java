// SPDX-License-Identifier: Apache-2.0
/**
 * The warehouse example: one replica per sales region, each in its own process, with recorded orders while the link between them is cut and
 * healed. {@link org.crdt4j.examples.warehouse.WarehouseRegion} is the part to copy; the other classes start processes, feed them, and
 * check and show the results.
 *
 * <p>{@code SalesRegion} assigns the customer's country to a region: british-isles and overseas on one side of the link, northern-europe
 * and mediterranean on the other. The recorded file has no opening stock, so {@code OpeningStock} computes one. Every movement is
 * recorded under its number, so none is booked twice, and afterwards every region knows their order and the lowest stock of each article.
 * With bounded counters, a region that refuses a sale requests rights, and the region with the most transfers some.
 *
 * <p>In a database, each article is a space. The {@code crdt_*} tables are created if they are missing, and the spaces of each run stay.
 * There and on Kafka, one region is killed and restarted. The local broker is down from 35 % to 70 % of the orders.
 */
@NullMarked
package org.crdt4j.examples.warehouse;

import org.jspecify.annotations.NullMarked;
