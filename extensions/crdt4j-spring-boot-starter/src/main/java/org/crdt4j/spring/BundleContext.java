// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.springframework.boot.ssl.SslBundles;

/** Gives each new connection the present keys of an SSL bundle, so that a renewed certificate needs no restart. */
final class BundleContext extends SSLContextSpi {

    private volatile SSLContext current;

    private BundleContext(SSLContext first) {
        current = first;
    }

    static SSLContext following(SslBundles bundles, String name) {
        SSLContext first = bundles.getBundle(name).createSslContext();
        BundleContext context = new BundleContext(first);
        bundles.addBundleUpdateHandler(name, renewed -> context.current = renewed.createSslContext());
        return new SSLContext(context, first.getProvider(), first.getProtocol()) {};
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the keys come from an SSL bundle");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return current.createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return current.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return current.getClientSessionContext();
    }
}
