// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The office or a device of a small firm, of today's version or of a released one. A job or a cart is passed as a map of its fields, without
 * those that are null or zero. In a map of changes, the empty string stands for null, and the value of a counted field is what it gains.
 */
public interface AnyFirm extends AutoCloseable {

    /** The minutes of a job, and the goods in a cart. */
    Set<String> COUNTED = Set.of("minutes", "eggs", "tea");

    /** The days after which an unchanged cart expires. */
    int CART_DAYS = 30;

    /**
     * Starts the server of the office, and returns its port.
     *
     * @param expiresDrafts whether it has a second time to live, which concerns neither jobs nor carts
     * @param takesOver whether it names its spaces in {@code takeOverExpiry}
     */
    int startOffice(Path file, InstantSource clock, boolean expiresDrafts, boolean takesOver);

    /** Starts a device, which is offline except during {@link #sync}. */
    void startDevice(String user, Path file, InstantSource clock);

    /** Exchanges all changes with the office. Returns the reasons why the device has stopped or has set work aside. */
    List<String> sync(int port);

    void create(String name, Map<String, Object> fields);

    void update(String name, Map<String, Object> changes);

    void updateAsJson(String name, Map<String, Object> changes);

    /** Reads a record, and returns the action that later saves the changes with {@code write(before, after)}. */
    Runnable fillForm(String name, Map<String, Object> changes);

    void delete(String name);

    /** Fills a cart in a space of its own. */
    void serveGuest(String space);

    /** Returns the names that the space lists. */
    Set<String> listed();

    boolean exists(String name);

    /** Returns the fields of a record, or null if it is not found. */
    Map<String, Object> find(String name);

    @Override
    void close();
}
