package io.stowage.scenario;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs paginated queries, returning either one page or all pages merged into one reply. */
final class Paging {
    static final String AFTER = "after";
    static final String NEXT = "next";
    private static final String PAGE_SIZE = "pageSize";
    private static final String ROWS = "rows";

    private Paging() {}

    static ObjectNode all(final SchemaMessage query, final Fields fields, final Exchange exchange) {
        final ObjectNode whole = page(query, fields, exchange, 0);
        long next = takeNext(whole);
        while (next != 0) {
            final ObjectNode page = page(query, fields, exchange, next);
            if (!ReplyReader.isOk(page)) {
                return page;
            }
            next = takeNext(page);
            ((ArrayNode) whole.get(ROWS)).addAll((ArrayNode) page.get(ROWS));
        }
        return whole;
    }

    private static ObjectNode page(
            final SchemaMessage query, final Fields fields, final Exchange exchange, final long after) {
        return page(query, fields.with(AFTER, after).with(PAGE_SIZE, 0), exchange);
    }

    /** Fetches the page that the fields request, and removes the rows that do not match their filter. */
    static ObjectNode page(final SchemaMessage query, final Fields fields, final Exchange exchange) {
        final RowFilter filter = new RowFilter(query, fields);
        final ObjectNode page = exchange.send(query, fields);
        if (page.get(ROWS) instanceof ArrayNode rows) {
            final int count = rows.size();
            rows.removeIf(row -> !filter.keeps(row));
            exchange.target().onRowsDropped((count - rows.size()) * RowFilter.rowBytes());
        }
        return page;
    }

    private static long takeNext(final ObjectNode page) {
        return page.has(NEXT) ? page.remove(NEXT).longValue() : 0;
    }
}
