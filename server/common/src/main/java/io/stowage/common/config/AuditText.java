package io.stowage.common.config;

import io.stowage.client.blocking.internal.AuditRow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows a setting's value in the audit trail as an operator types it. The trail itself stores the number. */
public final class AuditText {
    /** It is anchored at the end, because a pool's name comes before and may look the same. */
    private static final Pattern SETTING = Pattern.compile("key=([A-Z_]+) value=(\\d{1,18})(?: \\w+=TRUE)*$");

    private AuditText() {}

    public static String details(final AuditRow row) {
        final String details = row.details();
        final Matcher setting = SETTING.matcher(details);
        if (!row.command().endsWith("Config") || !setting.find()) {
            return details;
        }
        return ClusterSetting.keys().stream()
                .filter(key -> key.name().equals(setting.group(1)))
                .findFirst()
                .map(key -> ClusterSetting.text(key, Long.parseLong(setting.group(2))))
                .map(value -> details.substring(0, setting.start(2))
                        + (value.contains(" ") ? '"' + value + '"' : value)
                        + details.substring(setting.end(2)))
                .orElse(details);
    }
}
