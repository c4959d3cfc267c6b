// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Random calls on any version of the library. Most constants are the keys of a step, which describes one call. */
public interface AnyCalls {
    /** The start of the name of a subject whose histories also draw settings, restarts, bytes, exact times and further values. */
    String VARIED = "varied ";

    /** The class of the values, whether the objects have listeners, and whether the clock stands. */
    String SETTING = "setting";

    /** The time of the first replica's clock. */
    String CLOCK = "clock";

    /** The method with its arguments, followed by the calls that its function makes. */
    String CALL = "call";

    /** What both replicas show after the call. */
    String VALUES = "values";

    /** The returned value, or the class of the exception. */
    String RESULT = "result";

    /** The calls of listeners, actions and functions, in their order and with their arguments. */
    String CALLBACKS = "callbacks";

    /** The versions of both replicas, which reveal a write that changes no value. */
    String VERSIONS = "versions";

    /** How many messages the replicas have pushed so far. The later choices of a history depend on that number. */
    String PUSHES = "pushes";

    /** How often the library has called each method of a bean, except for the methods of {@code Object}. */
    String GETTERS = "getters";

    /** Limits the calls to some methods, each given as {@code class#name(descriptor)}. Returns the subjects that these offer. */
    List<String> use(Set<String> api);

    /** Makes the calls of a seed at two replicas of a subject, and returns the steps. */
    List<Map<String, String>> run(String subject, int seed);
}
