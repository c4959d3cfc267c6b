// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import java.util.List;
import org.crdt4j.annotation.InternalApi;

/** Converts instances to their serial forms and back. It is a service, because its implementation lies above the types and the codec. */
@InternalApi
public interface SerialForms {

    /** Returns the form of an instance of a class of this library. */
    SerialForm write(Object instance);

    /** Creates an instance from the parts of its form. */
    Object read(byte[] message, Object[] values);

    /** Returns the classes that have a form. Each has the same index in every release. */
    List<Class<?>> classes();

    /** Returns the greatest length of a message. */
    int maxMessageBytes();
}
