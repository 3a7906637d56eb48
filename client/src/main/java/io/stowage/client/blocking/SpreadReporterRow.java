package io.stowage.client.blocking;

import io.stowage.codecs.SpreadReportState;

/**
 * Whether the spread report of an extent manager can be relied on.
 *
 * @param em    extent manager id.
 * @param state of its report.
 * @param ageMs age of its report, milliseconds; -1: there is none.
 */
public record SpreadReporterRow(int em, SpreadReportState state, long ageMs) {}
