// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Notes when a web request began. With open-in-view, its persistence context outlasts its transactions and follows it to other threads. */
@InternalApi
public final class RequestStart implements Filter, Ordered {

    private static final String ATTRIBUTE = RequestStart.class.getName();

    /** Creates the filter. */
    public RequestStart() {}

    static @Nullable CacheRequest ofThisThread() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        try {
            return request == null
                    ? null
                    : (CacheRequest) request.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST);
        } catch (IllegalStateException ended) {
            return null; // the application has passed the attributes to a task that outlasts the request
        }
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getAttribute(ATTRIBUTE) == null) {
            request.setAttribute(ATTRIBUTE, new CacheRequest(Caller.current().snapshot()));
        }
        chain.doFilter(request, response);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
