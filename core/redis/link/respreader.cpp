// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/respreader.h"

#include <hiredis/hiredis.h>

#include <charconv>
#include <string_view>
#include <vector>

namespace lockscope {

namespace {

#if HIREDIS_MAJOR >= 1
using ElementCount = size_t;
#else
using ElementCount = int;
#endif

struct ReaderDeleter {
    void operator()(redisReader* reader) const { redisReaderFree(reader); }
};

} // namespace

class RespReader::Private {
public:
    Private(qsizetype string, size_t reply)
        : stringLimit(string)
        , replyLimit(reply)
        , reader(redisReaderCreateWithFunctions(&objectFunctions()))
    {
        reader->privdata = this;
        // Between replies the buffer is kept up to this size instead of being given back and asked for again.
        reader->maxbuf = 1024 * 1024;
    }

    // The reader only passes these pointers around and asks whether they are null; the tokens are kept here.
    static void* made() { return &tokenMade; }
    void* refuse(const QString& why)
    {
        refusal = why;
        return nullptr;
    }
    void* append(const redisReadTask* task, ReplyKind kind, const char* bytes, size_t size);
    void* appendArray(const redisReadTask* task, ElementCount elements);
    void closeSpans();
    void judgeTail();
    void passOver(qint64 length, qsizetype headerBytes);
    void drop(QByteArrayView bytes);
    [[nodiscard]] int unfinishedType() const;
    Progress fail(const QString& why);

    static redisReplyObjectFunctions& objectFunctions();
    static Private* self(const redisReadTask* task) { return static_cast<Private*>(task->privdata); }
    static void* createString(const redisReadTask* task, char* bytes, size_t size);
    static void* createArray(const redisReadTask* task, ElementCount elements)
    {
        return self(task)->appendArray(task, elements);
    }
    static void* createInteger(const redisReadTask* task, long long value);
    static void* createNil(const redisReadTask* task);
    static void freeObject(void*) { }
#if HIREDIS_MAJOR >= 1
    static void* createDouble(const redisReadTask* task, double, char*, size_t) { return self(task)->refuseType(); }
    static void* createBool(const redisReadTask* task, int) { return self(task)->refuseType(); }
#endif
    void* refuseType() { return refuse(QStringLiteral("a RESP3 type on a RESP2 connection")); }

    const qsizetype stringLimit;
    const size_t replyLimit;
    std::unique_ptr<redisReader, ReaderDeleter> reader;
    std::vector<ReplyToken> tokens;
    std::vector<char> arena;
    qsizetype promisedElements = 0;
    qint64 bytesToDrop = 0; ///< of a string that is too long, with its CR LF
    bool nextIsTooLong = false;
    bool replyDelivered = false;
    QString refusal;
    Error error;

private:
    static inline char tokenMade = 0;
};

redisReplyObjectFunctions& RespReader::Private::objectFunctions()
{
    static redisReplyObjectFunctions functions = [] {
        redisReplyObjectFunctions made {};
        made.createString = &Private::createString;
        made.createArray = &Private::createArray;
        made.createInteger = &Private::createInteger;
        made.createNil = &Private::createNil;
        made.freeObject = &Private::freeObject;
#if HIREDIS_MAJOR >= 1
        made.createDouble = &Private::createDouble;
        made.createBool = &Private::createBool;
#endif
        return made;
    }();
    return functions;
}

void* RespReader::Private::createString(const redisReadTask* task, char* bytes, size_t size)
{
    switch (task->type) {
    case REDIS_REPLY_STRING:
        // The reader skips these two without a look; a wrong length would silently shift everything behind it.
        if (bytes[size] != '\r' || bytes[size + 1] != '\n')
            return self(task)->refuse(QStringLiteral("a string longer than its declared length"));
        return self(task)->append(task, ReplyKind::Bulk, bytes, size);
    case REDIS_REPLY_STATUS:
        return self(task)->append(task, ReplyKind::Status, bytes, size);
    case REDIS_REPLY_ERROR:
        return self(task)->append(task, ReplyKind::Error, bytes, size);
    default:
        return self(task)->refuseType();
    }
}

void* RespReader::Private::createInteger(const redisReadTask* task, long long value)
{
    ReplyToken token;
    token.kind = ReplyKind::Integer;
    token.integer = value;
    self(task)->tokens.push_back(token);
    return made();
}

void* RespReader::Private::createNil(const redisReadTask* task)
{
    if (task->type == REDIS_REPLY_NIL)
        return self(task)->refuseType();
    self(task)->tokens.push_back(ReplyToken {});
    return made();
}

void* RespReader::Private::append(const redisReadTask*, ReplyKind kind, const char* bytes, size_t size)
{
    ReplyToken token;
    if (std::exchange(nextIsTooLong, false) || size > size_t(stringLimit) || arena.size() + size > replyLimit) {
        token.kind = ReplyKind::TooLong;
    } else {
        token.kind = kind;
        token.offset = quint32(arena.size());
        token.size = quint32(size);
        arena.insert(arena.end(), bytes, bytes + size);
    }
    tokens.push_back(token);
    return made();
}

void* RespReader::Private::appendArray(const redisReadTask* task, ElementCount elements)
{
    if (task->type != REDIS_REPLY_ARRAY)
        return refuseType();
    const auto count = qsizetype(elements);
    if (count < 0 || count > maxElementsPerArray)
        return refuse(QStringLiteral("an array of %1 elements").arg(count));
    promisedElements += count;
    if (promisedElements > maxElementsPerReply)
        return refuse(QStringLiteral("a reply of more than %1 elements").arg(maxElementsPerReply));
    int level = 1;
    for (const redisReadTask* above = task->parent; above; above = above->parent)
        ++level;
    if (level > maxArrayLevels)
        return refuse(QStringLiteral("arrays nested deeper than %1").arg(maxArrayLevels));
    ReplyToken token;
    token.kind = ReplyKind::Array;
    token.integer = count;
    tokens.push_back(token);
    return made();
}

// Spans are known only when everything below an array has come: walk back, so that children are done before their
// array.
void RespReader::Private::closeSpans()
{
    if (tokens.size() < 2)
        return;
    for (size_t i = tokens.size(); i-- > 0;) {
        if (tokens[i].kind != ReplyKind::Array)
            continue;
        quint32 span = 1;
        for (qint64 child = 0; child < tokens[i].integer; ++child)
            span += tokens[i + span].span;
        tokens[i].span = span;
    }
}

int RespReader::Private::unfinishedType() const
{
    if (reader->ridx < 0)
        return -1;
#if HIREDIS_MAJOR >= 1
    return reader->task[reader->ridx]->type;
#else
    return reader->rstack[reader->ridx].type;
#endif
}

// hiredis buffers without limit and rescans an unfinished line on every call. Its position stands behind the type byte
// of the unfinished element here, never inside a payload.
void RespReader::Private::judgeTail()
{
    const char* tail = reader->buf + reader->pos;
    const auto size = qsizetype(reader->len - reader->pos);
    const auto lineEnd = std::string_view(tail, size_t(qMin(size, maxHeaderLine))).find("\r\n");
    if (lineEnd == std::string_view::npos) {
        if (size >= maxHeaderLine)
            refusal = QStringLiteral("an unterminated line");
    } else if (unfinishedType() == REDIS_REPLY_STRING) {
        qint64 length = 0;
        std::from_chars(tail, tail + lineEnd, length);
        if (length > maxClaimedBytes)
            refusal = QStringLiteral("a string of %1 bytes").arg(length);
        else if (length > stringLimit)
            passOver(length, qsizetype(lineEnd) + 2);
    }
}

// hiredis reads a string only as a whole. So it is shown an empty one in the last bytes of what has come, and the rest
// never reaches it.
void RespReader::Private::passOver(qint64 length, qsizetype headerBytes)
{
    static constexpr std::string_view emptyString = "0\r\n\r\n"; // its type byte is read already
    const auto size = qsizetype(reader->len - reader->pos);
    if (size < qsizetype(emptyString.size()))
        return; // the next bytes bring room
    bytesToDrop = length + 2;
    drop(QByteArrayView(reader->buf + reader->pos + headerBytes, size - headerBytes));
    reader->pos = reader->len - emptyString.size();
    emptyString.copy(reader->buf + reader->pos, emptyString.size());
    nextIsTooLong = true;
}

void RespReader::Private::drop(QByteArrayView bytes)
{
    for (qsizetype i = std::max<qint64>(0, bytesToDrop - 2); i < bytes.size(); ++i) {
        if (bytes[i] != (bytesToDrop - i == 2 ? '\r' : '\n'))
            refusal = QStringLiteral("a string longer than its declared length");
    }
    bytesToDrop -= bytes.size();
}

RespReader::Progress RespReader::Private::fail(const QString& why)
{
    reader->err = REDIS_ERR_PROTOCOL;
    error = makeError(ErrorKind::Protocol, why);
    return Progress::Broken;
}

RespReader::RespReader(qsizetype stringLimit, size_t replyLimit)
    : d(std::make_unique<Private>(stringLimit, replyLimit))
{
}

RespReader::~RespReader() = default;

void RespReader::feed(QByteArrayView bytes)
{
    Q_ASSERT(bytes.size() <= maxFeed);
    if (d->bytesToDrop > 0) {
        const qsizetype dropped = std::min<qint64>(d->bytesToDrop, bytes.size());
        d->drop(bytes.first(dropped));
        bytes = bytes.sliced(dropped);
    }
    redisReaderFeed(d->reader.get(), bytes.data(), size_t(bytes.size()));
}

RespReader::Progress RespReader::next()
{
    if (d->reader->err)
        return Progress::Broken;
    if (std::exchange(d->replyDelivered, false)) {
        d->tokens.clear();
        d->arena.clear();
        d->promisedElements = 0;
    }
    // Twice where the end of what has come was a string that is too long.
    do {
        void* object = nullptr;
        if (!d->refusal.isEmpty() || redisReaderGetReply(d->reader.get(), &object) != REDIS_OK)
            return d->fail(d->refusal.isEmpty() ? QString::fromUtf8(d->reader->errstr) : d->refusal);
        if (object) {
            d->closeSpans();
            d->replyDelivered = true;
            return Progress::Reply;
        }
        d->judgeTail();
    } while (d->nextIsTooLong || !d->refusal.isEmpty());
    return Progress::NeedMore;
}

ReplyView RespReader::reply() const
{
    return d->replyDelivered ? ReplyView(d->tokens.data(), d->arena.data()) : ReplyView();
}

const Error& RespReader::error() const { return d->error; }

} // namespace lockscope
