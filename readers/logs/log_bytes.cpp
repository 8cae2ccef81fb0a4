#include "readers/logs/log_bytes.h"

#include <bzlib.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>
#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>

#include "client/text/utf16.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::size_t kLogChunkBytes = std::size_t{128} * 1024;

struct LogInput {
  const std::string& path;
  std::FILE* file;
  std::string buffer = std::string(kLogChunkBytes, '\0');
  std::span<char> unread = {buffer.data(), 0};

  [[nodiscard]] std::string_view text() const { return {unread.data(), unread.size()}; }

  // Afterwards, `unread` is shorter than any signature only at the end of the file.
  Result<void> refill() {
    const std::size_t kept = unread.size();
    if (kept >= kLogChunkBytes / 2) return {};
    std::memmove(buffer.data(), unread.data(), kept);
    unread = {buffer.data(), kept + std::fread(buffer.data() + kept, 1, buffer.size() - kept, file)};
    if (std::ferror(file) == 0) return {};
    return error(Code::E_FILE, UserMessage("cannot read {}: {}", path, std::strerror(errno)));
  }
};

enum class Decoding : std::uint8_t { kContinues, kEnded, kFailed };

Decoding decoding_status(bool has_ended, bool is_intact) {
  if (has_ended) return Decoding::kEnded;
  return is_intact ? Decoding::kContinues : Decoding::kFailed;
}

// Decodes one compressed stream. zlib, libbz2 and liblzma use the same names for their buffers.
template <class Stream>
Result<void> decompress_log(LogInput& input, const LogChunkSink& sink, Stream& stream,
                            const std::function<Decoding()>& step) {
  std::string output(kLogChunkBytes, '\0');
  for (Decoding status = Decoding::kContinues; status != Decoding::kEnded;) {
    CIRCULA_TRY(input.refill());
    stream.next_in = reinterpret_cast<decltype(stream.next_in)>(input.unread.data());
    stream.avail_in = static_cast<unsigned>(input.unread.size());
    stream.next_out = reinterpret_cast<decltype(stream.next_out)>(output.data());
    stream.avail_out = static_cast<unsigned>(output.size());
    status = step();
    const std::size_t written = output.size() - stream.avail_out;
    const bool is_stuck = written == 0 && stream.avail_in == input.unread.size();
    if (status == Decoding::kFailed || (status == Decoding::kContinues && is_stuck))
      return error(Code::E_FILE,
                   UserMessage("the compressed log {} is truncated or damaged; copy it again", input.path));
    input.unread = input.unread.last(stream.avail_in);
    if (written != 0) {
      CIRCULA_TRY(sink({output.data(), written}));
    }
  }
  return {};
}

Result<void> read_gzip_log(LogInput& input, const LogChunkSink& sink) {
  constexpr int kGzipHeader = 16;
  z_stream stream{};
  if (inflateInit2(&stream, kGzipHeader + MAX_WBITS) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, &inflateEnd);
  return decompress_log(input, sink, stream, [&] {
    const int status = inflate(&stream, Z_NO_FLUSH);
    return decoding_status(status == Z_STREAM_END, status == Z_OK);
  });
}

Result<void> read_bzip2_log(LogInput& input, const LogChunkSink& sink) {
  bz_stream stream{};
  if (BZ2_bzDecompressInit(&stream, 0, 0) != BZ_OK) throw std::bad_alloc();
  const std::unique_ptr<bz_stream, decltype(&BZ2_bzDecompressEnd)> owner(&stream, &BZ2_bzDecompressEnd);
  return decompress_log(input, sink, stream, [&] {
    const int status = BZ2_bzDecompress(&stream);
    return decoding_status(status == BZ_STREAM_END, status == BZ_OK);
  });
}

Result<void> read_xz_log(LogInput& input, const LogChunkSink& sink) {
  constexpr std::uint64_t kMemoryMax = std::uint64_t{128} << 20;  // twice what `xz -9` requires
  lzma_stream stream{};
  if (lzma_stream_decoder(&stream, kMemoryMax, 0) != LZMA_OK) throw std::bad_alloc();
  const std::unique_ptr<lzma_stream, decltype(&lzma_end)> owner(&stream, &lzma_end);
  return decompress_log(input, sink, stream, [&] {
    const lzma_ret status = lzma_code(&stream, LZMA_RUN);
    return decoding_status(status == LZMA_STREAM_END, status == LZMA_OK);
  });
}

Result<void> read_zstd_log(LogInput& input, const LogChunkSink& sink) {
  const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), &ZSTD_freeDCtx);
  if (!context) throw std::bad_alloc();
  struct {
    char *next_in, *next_out;
    std::size_t avail_in, avail_out;
  } stream{};
  return decompress_log(input, sink, stream, [&] {
    ZSTD_inBuffer from{stream.next_in, stream.avail_in, 0};
    ZSTD_outBuffer to{stream.next_out, stream.avail_out, 0};
    const std::size_t status = ZSTD_decompressStream(context.get(), &to, &from);
    stream.avail_in -= from.pos;
    stream.avail_out -= to.pos;
    return decoding_status(status == 0, ZSTD_isError(status) == 0);
  });
}

struct PackedLogFormat {
  std::string_view name, signature;
  Result<void> (*read)(LogInput&, const LogChunkSink&) = nullptr;  // null if the user must unpack it
  std::size_t offset = 0;
};

constexpr PackedLogFormat kPackedLogFormats[] = {
    {"gzip", "\x1F\x8B", &read_gzip_log},
    {"bzip2", "BZh", &read_bzip2_log},
    {"xz", "\xFD\x37zXZ", &read_xz_log},
    {"zstd", "\x28\xB5\x2F\xFD", &read_zstd_log},
    {"zstd", "\x50\x2A\x4D\x18", &read_zstd_log},  // pzstd starts with a skippable frame
    {"ZIP", "PK\x03\x04"},
    {"7z", "7z\xBC\xAF"},
    {"RAR", "Rar!\x1A"},
    {"LZ4", "\x04\x22\x4D\x18"},
    {"lzop", "\x89LZO"},
    {"lzip", "LZIP\x01"},
    {"compress", "\x1F\x9D"},
    {"tar", {"ustar\0", 6}, nullptr, 257},
    {"tar", R"(ustar  )", nullptr, 257},
};

const PackedLogFormat* packed_log_format(std::string_view bytes) {
  const auto* found = std::ranges::find_if(kPackedLogFormats, [&](const PackedLogFormat& format) {
    return bytes.substr(std::min(bytes.size(), format.offset)).starts_with(format.signature);
  });
  return found == std::end(kPackedLogFormats) ? nullptr : found;
}

// Concatenated files can differ in their compression, and end with plain text.
Result<void> read_log_streams(LogInput& input, const LogChunkSink& sink) {
  CIRCULA_TRY(input.refill());
  for (const PackedLogFormat* format = packed_log_format(input.text());
       format != nullptr && format->read != nullptr; format = packed_log_format(input.text())) {
    CIRCULA_TRY(format->read(input, sink));
    CIRCULA_TRY(input.refill());
  }
  while (!input.unread.empty()) {
    CIRCULA_TRY(sink(input.text()));
    input.unread = input.unread.last(0);
    CIRCULA_TRY(input.refill());
  }
  return {};
}

}  // namespace

Result<void> read_log_bytes(const std::string& path, const LogChunkSink& sink) {
  const auto close = [](std::FILE* file) { std::fclose(file); };
  const std::unique_ptr<std::FILE, decltype(close)> file(
      std::fopen(path == "-" ? "/dev/stdin" : path.c_str(), "rbe"), close);
  if (!file) return error(Code::E_FILE, UserMessage("cannot open {}: {}", path, std::strerror(errno)));
  LogInput input{path, file.get()};
  bool is_first = true;
  std::optional<std::size_t> high_byte;
  std::string utf16;
  return read_log_streams(input, [&](std::string_view chunk) -> Result<void> {
    if (std::exchange(is_first, false)) {
      if (const PackedLogFormat* format = packed_log_format(chunk))
        return error(Code::E_FORMAT,
                     UserMessage("{} is an archive or a compressed file ({}); unpack it, and pass each log",
                                 path, format->name));
      high_byte = utf16_high_byte(chunk);
    }
    return high_byte ? sink(take_utf16_text(utf16.append(chunk), *high_byte)) : sink(chunk);
  });
}

Result<void> check_no_embedded_file(std::string_view line) {
  const PackedLogFormat* format = packed_log_format(line);
  if (format == nullptr && !utf16_high_byte(line)) return {};
  return error(Code::E_FORMAT, UserMessage("{} data follows the text; pass each log as a separate file",
                                           format == nullptr ? "UTF-16" : format->name));
}

}  // namespace circula::cli
