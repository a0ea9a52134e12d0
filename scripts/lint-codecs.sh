#!/usr/bin/env bash
# Generates codecs in target/sbe with the manual's commands, and type-checks the C, C#, Go and Rust codecs and the Go client.
# It also tests that Go's flyweights pad text.
# Maven compiles the Java codecs, and lint-cpp.sh the C++ codecs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

go_client=gateway/binary/src/test/go
go_tests=gateway/binary/src/test/go-flyweights
commands=$(sed -n '/^mvn .*sbe-all/,/^```/p' docs/reference/protocol.md | sed '$d')

inputs=$({
    echo "$commands" && cat scripts/lint-codecs.sh codecs/src/main/resources/sbe/*.xml "$go_client"/* "$go_tests"/* &&
        cc --version && mcs --version && go version && rustc --version
} | sha256sum)
passed=${XDG_CACHE_HOME:-$HOME/.cache}/tallystick-codecs/${inputs%% *}
[[ ! -f $passed ]] || { echo "these schemas have compiled before, with the same compilers" && exit; }

if gofmt -l "$go_client" "$go_tests" | grep .; then exit 1; fi
rm -rf target/sbe
# A JVM that lives for two seconds gains nothing from the optimizing compiler.
bash -ec "java() { command java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \"\$@\"; }; $commands" 2>&1 | sed '/name is not valid for C.*: operator$/d'
cp "$go_client"/* target/sbe/go
cp "$go_client/go.mod" "$go_tests"/* target/sbe/go-flyweights
cd target/sbe

printf '#include "%s"\n' c/*/*.h | cc -std=c11 -Wall -Wextra -Werror -fsyntax-only -x c -

# Neither Debian nor Maven Central has SBE's runtime library for C#. A type check needs only the signatures that the codecs call.
cat >csharp/Runtime.cs <<'END'
using System;
using System.Text;

namespace Org.SbeTool.Sbe.Dll {
    public sealed class DirectBuffer {
        public extern void CheckLimit(int end);
        public extern byte CharGet(int at);
        public extern void CharPut(int at, byte value);
        public extern byte Uint8Get(int at);
        public extern void Uint8Put(int at, byte value);
        public extern ushort Uint16GetLittleEndian(int at);
        public extern void Uint16PutLittleEndian(int at, ushort value);
        public extern int Int32GetLittleEndian(int at);
        public extern void Int32PutLittleEndian(int at, int value);
        public extern long Int64GetLittleEndian(int at);
        public extern void Int64PutLittleEndian(int at, long value);
        public extern Span<T> AsSpan<T>(int at, int count);
        public extern ReadOnlySpan<T> AsReadOnlySpan<T>(int at, int count);
        public extern int GetBytes(int at, Span<byte> to);
        public extern int GetBytes(int at, byte[] to, int first, int count);
        public extern int SetBytes(int at, ReadOnlySpan<byte> from);
        public extern string GetStringFromNullTerminatedBytes(Encoding encoding, int at, int most, byte end);
        public extern int SetNullTerminatedBytesFromString(Encoding encoding, string text, int at, int most, byte end);
    }

    public static class ThrowHelper {
        public static extern void ThrowCountOutOfRangeException(int count);
        public static extern void ThrowIndexOutOfRangeException(int at);
        public static extern void ThrowInvalidOperationException();
        public static extern void ThrowWhenSpanLengthTooLarge(int count);
        public static extern void ThrowWhenSpanLengthTooSmall(int count);
    }
}
END
mcs -langversion:latest -warn:0 -target:library -out:csharp/Codecs.dll -recurse:'csharp/*.cs'

# Go's tools would spend a third of their time on collecting garbage.
export GOGC=400
# The client imports every package of structs. Go compiles only imported packages, and type-checks the others.
(cd go && go vet -gcflags='client/...=-N -l -dwarf=false' .)
(cd go-flyweights && go vet -gcflags='client/...=-N -l -dwarf=false' -bools ./... && go test -vet=off -gcflags='client/...=-N -l -dwarf=false' .)

for crate in rust/*; do
    rustc --edition 2021 --crate-type lib --cap-lints allow --emit metadata --out-dir "$crate" "$crate/src/lib.rs"
done

# Without a cache directory, the next run only takes longer.
{ mkdir -p "${passed%/*}" && touch "$passed"; } 2>/dev/null || true
echo "the C, C#, Go and Rust codecs compile"
