package io.stowage.client.blocking.internal;

import io.stowage.codecs.SpreadReportState;

/**
 * The freshness of an extent manager's spread report, which counts the failures that its extents survive.
 *
 * @param em the extent manager's id.
 * @param state whether the report is current, or why not.
 * @param ageMs the age of the report; -1 if there is none.
 */
public record SpreadReporterRow(int em, SpreadReportState state, long ageMs) {}
