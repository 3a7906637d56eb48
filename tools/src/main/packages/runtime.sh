#!/bin/sh
# Builds the Java runtime of the self-contained packages and the container image from the JDK in JAVA_HOME.
#
#   runtime.sh DIRECTORY [JLINK OPTION]...
set -eu
output=$1
shift

# What the program uses (SelfContainedIT checks that with jdeps), and what operators need for jcmd, JFR, JMX and Java agents.
modules=java.compiler,java.instrument,java.management,java.naming,java.net.http,java.sql,jdk.jcmd,jdk.jfr
modules=$modules,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported
# Debian's JDK has 700 MB of debug symbols beside its libraries.
"$JAVA_HOME/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --output "$output" --add-modules "$modules" \
  --exclude-files '**.debuginfo' --no-header-files --no-man-pages "$@"

# jlink copies the modules' licences, but not the vendor's notice or the file that identifies the source code.
[ ! -f "$JAVA_HOME/NOTICE" ] || cp "$JAVA_HOME/NOTICE" "$output/legal/NOTICE"
grep -v '^MODULES=' "$JAVA_HOME/release" >"$output/legal/ORIGIN"
chmod -R u+w,go=u-w "$output"
