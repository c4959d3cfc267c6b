// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.EOFException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import javax.crypto.AEADBadTagException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/** Interprets a TLS failure: which end refuses the other, and why, in words that an operator can act on. */
final class TlsRefusal {
    private static final String ALERT = "received fatal alert: ";

    private TlsRefusal() {}

    /**
     * Returns the exception to throw instead of a TLS exception. The session, if there is one, provides the own certificate for the
     * message.
     */
    static IOException of(SSLException e, @Nullable SSLSession session) {
        if (cause(e, EOFException.class) != null) {
            return AuthenticationException.here(RejectReason.TRUNCATED, e.getMessage(), e);
        } else if (e.getCause() instanceof IOException broken && !(broken instanceof SSLException)) {
            return broken;
        }
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        boolean alert = message.contains(ALERT);
        if (alert && message.contains("bad_record_mac")) {
            return AuthenticationException.there(RejectReason.BAD_SEAL, e.getMessage(), e);
        }
        if (cause(e, AEADBadTagException.class) != null) {
            return AuthenticationException.here(RejectReason.BAD_SEAL, e.getMessage(), e);
        }
        // For an untrusted authority the other side sends the alert unknown_ca.
        boolean certificate = message.contains("certificate") || message.contains("unknown_ca");
        if (!certificate && cause(e, CertificateException.class) == null) {
            // The first bytes of this node's own protocol look like a message of SSL 2.
            boolean foreign = message.contains("unrecognized ssl message") || message.contains("sslv2hello");
            String what = foreign ? "the other side does not speak TLS, and this node does" : e.getMessage();
            return alert
                    ? AuthenticationException.there(RejectReason.UNPROTECTED, what, e)
                    : AuthenticationException.here(RejectReason.UNPROTECTED, what, e);
        }
        return alert
                ? AuthenticationException.there(RejectReason.BAD_CERTIFICATE, e.getMessage() + own(session), e)
                : AuthenticationException.here(RejectReason.BAD_CERTIFICATE, e.getMessage() + refused(e), e);
    }

    /** Does the same for a connection that both ends have accepted. Both are known to speak TLS, so no failure is due to another protocol. */
    static IOException ofOpenLink(SSLException e, SSLSession session) {
        IOException failure = of(e, session);
        if (!(failure instanceof AuthenticationException refusal) || refusal.reason() != RejectReason.UNPROTECTED) {
            return failure;
        }
        // The header of a record is not encrypted, so the JDK may refuse a changed one before it checks the seal.
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        boolean isChanged =
                message.contains("record size") || message.contains("packet size") || message.contains("unrecognized");
        return isChanged ? AuthenticationException.here(RejectReason.BAD_SEAL, e.getMessage(), e) : e;
    }

    private static String refused(SSLException e) {
        CertPathValidatorException path = cause(e, CertPathValidatorException.class);
        if (path == null || path.getCertPath() == null || path.getIndex() < 0) {
            return "";
        }
        List<? extends Certificate> certificates = path.getCertPath().getCertificates();
        return "; " + described(certificates.get(path.getIndex()));
    }

    private static String own(@Nullable SSLSession session) {
        Certificate[] own = session == null ? null : session.getLocalCertificates();
        return own == null || own.length == 0 ? "" : "; this node shows " + described(own[0]);
    }

    private static String described(Certificate certificate) {
        if (!(certificate instanceof X509Certificate known)) {
            return "a certificate of type " + certificate.getType();
        }
        String names;
        try {
            names = TlsCredentials.of(known).names().toString();
        } catch (GeneralSecurityException e) {
            names = "unreadable names";
        }
        return "the certificate of " + names + ", valid from "
                + known.getNotBefore().toInstant() + " to "
                + known.getNotAfter().toInstant();
    }

    private static <T extends Throwable> @Nullable T cause(Throwable e, Class<T> type) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }
}
