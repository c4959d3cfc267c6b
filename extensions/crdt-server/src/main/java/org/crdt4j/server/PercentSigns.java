// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Escapes the percent signs that begin no escape in the first path of a connection, and then hands the connection to HTTP. Browsers leave the
 * sign of a room such as "100% sure" as it is, and Jetty refuses such a path in every mode, before it calls a handler.
 */
final class PercentSigns extends AbstractConnectionFactory {

    /* The longest name of a document fits, also if all of it is escaped. */
    private static final int READ_BYTES = 4 << 10;

    /* The connection for HTTP has to take the result into its own buffer of 8 KiB. */
    private static final int HANDED_BYTES = 6 << 10;

    /* The method and the path, if the character after them has arrived. It also matches at once what is no request. */
    private static final Pattern UP_TO_THE_QUERY = Pattern.compile("[A-Z]*+ ?+[^\\x00- ?]*+(?=[\\x00- ?])");

    private static final Pattern LONE_SIGN = Pattern.compile("%(?![0-9a-fA-F]{2})");

    private final ConnectionFactory http;

    PercentSigns(ConnectionFactory http) {
        super("percent-signs");
        this.http = http;
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint socket) {
        return configure(new FirstPath(connector, socket), connector, socket);
    }

    private final class FirstPath extends AbstractConnection implements Connection.UpgradeFrom {

        private final Connector connector;
        private final ByteBuffer read = BufferUtil.allocate(READ_BYTES);

        FirstPath(Connector connector, EndPoint socket) {
            super(socket, connector.getExecutor());
            this.connector = connector;
        }

        @Override
        public void onOpen() {
            super.onOpen();
            fillInterested();
        }

        @Override
        public void onFillable() {
            try {
                while (read.remaining() < READ_BYTES
                        && !UP_TO_THE_QUERY.matcher(text()).lookingAt()) {
                    int filled = getEndPoint().fill(read);
                    if (filled < 0) {
                        close();
                        return;
                    } else if (filled == 0) {
                        fillInterested();
                        return;
                    }
                }
                getEndPoint().upgrade(http.newConnection(connector, getEndPoint()));
            } catch (IOException broken) {
                getEndPoint().close(broken);
            }
        }

        private String text() {
            return BufferUtil.toString(read, ISO_8859_1);
        }

        @Override
        public ByteBuffer onUpgradeFrom() {
            String text = text();
            Matcher path = UP_TO_THE_QUERY.matcher(text);
            if (!path.lookingAt()) {
                return read;
            }
            String escaped = LONE_SIGN.matcher(path.group()).replaceAll("%25") + text.substring(path.end());
            return escaped.length() > HANDED_BYTES ? read : ByteBuffer.wrap(escaped.getBytes(ISO_8859_1));
        }
    }
}
