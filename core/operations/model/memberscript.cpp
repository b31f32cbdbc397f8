// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/memberscript.h"

#include "operations/model/operationtext.h"

#include <QCryptographicHash>

namespace lockscope {

namespace {

// ARGV: the token to report, the type, and three for each member: the digest of its name, its score or the digest of
// its value, and whether to remove it. The size is compared first, so a collection that has grown is not read.
constexpr const char* memberReleaseSource = R"(local key, kind, count = KEYS[1], ARGV[2], (#ARGV - 2) / 3
local function call(commands, ...) return redis.call(commands[kind], key, ...) end
local found = redis.call('TYPE', key).ok
if found == 'none' then return {'gone'} end
if found ~= kind or call({hash = 'HLEN', set = 'SCARD', zset = 'ZCARD', list = 'LLEN'}) ~= count then
    return {'new content'}
end
local names
if kind == 'hash' or kind == 'set' then
    names = call({hash = 'HKEYS', set = 'SMEMBERS'})
else
    names = call({zset = 'ZRANGE', list = 'LRANGE'}, 0, -1)
end
local by_digest, selected = {}, {}
for _, name in ipairs(names) do by_digest[redis.sha1hex(name)] = name end
for i = 1, count do
    local name, detail = by_digest[ARGV[3 * i]], ARGV[3 * i + 1]
    if not name or (kind == 'list' and name ~= names[i])
        or (kind == 'hash' and redis.sha1hex(redis.call('HGET', key, name)) ~= detail)
        or (kind == 'zset' and tonumber(redis.call('ZSCORE', key, name)) ~= tonumber(detail)) then
        return {'new content'}
    end
    if ARGV[3 * i + 2] == '1' then selected[#selected + 1] = name end
end
if kind == 'list' then
    for _, name in ipairs(selected) do redis.call('LREM', key, 1, name) end
else
    call({hash = 'HDEL', set = 'SREM', zset = 'ZREM'}, unpack(selected))
end
return {'released', ARGV[1]}
)";

QByteArray luaDigestOf(const QByteArray& bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha1).toHex();
}

} // namespace

ActCall memberReleaseCall(const ForceReleaseTarget& target)
{
    const KeyMembers& previewed = *target.members.previewed;
    const QList<bool> isSelected = previewed.selectedBy(target.members.selected);
    ActCall call { memberReleaseSource, { target.key },
        { target.expectedToken, QString(keyTypeName(previewed.type)).toLatin1() } };
    for (qsizetype i = 0; i < isSelected.size(); ++i) {
        const KeyElement& member = previewed.elements.at(size_t(i));
        const QByteArray detail = previewed.type == KeyType::Hash ? luaDigestOf(member.value) : exactScoreText(member);
        call.arguments << luaDigestOf(member.name) << detail << QByteArray::number(int(isSelected.at(i)));
    }
    return call;
}

Error newContentError()
{
    return makeError(ErrorKind::Taken, OperationText::tr("the content of the key has changed since the preview"));
}

} // namespace lockscope
