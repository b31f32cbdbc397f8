// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/savedconnections.h"

#include "base/config/typedbytes.h"
#include "base/files/textfile.h"
#include "base/files/versionedjson.h"
#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "base/text/closestword.h"
#include "base/text/truthword.h"
#include "connections/kubeaccess.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QSet>
#include <QTimeZone>
#include <QUuid>

#include <algorithm>
#include <array>
#include <iterator>
#include <ranges>

namespace lockscope {

namespace {

constexpr int bookVersion = 1;
constexpr int longestSavedLine = 2000;
constexpr qsizetype mostLines = 100;
constexpr int longestShownName = 200;
constexpr qsizetype mostNamesTold = 20;
constexpr QLatin1StringView sourceNames[passwordSourceCount] = { QLatin1StringView("none"), QLatin1StringView("ask"),
    QLatin1StringView("keychain"), QLatin1StringView("command") };

/// `read_only`, `readOnly`, `Read-Only` are one name.
QString bareName(const QString& name)
{
    QString bare = name.toLower();
    bare.removeIf([](QChar c) { return c == u'_' || c == u'-' || c == u' '; });
    return bare;
}

/// The key under which an object has a field; empty: it has none.
QString keyOf(const QJsonObject& object, const char* name)
{
    const QLatin1StringView wanted(name);
    if (object.contains(wanted))
        return wanted;

    // Most fields are absent, so this runs for each key many times. The first letter rules out nearly all of them.
    for (auto field = object.constBegin(); field != object.constEnd(); ++field) {
        QString key = field.key();
        const bool mayMatch
            = !key.isEmpty() && (!key.front().isLetter() || key.front().toLower() == QLatin1Char(*name));
        if (mayMatch && bareName(key) == bareName(wanted))
            return key;
    }
    return {};
}

QJsonValue fieldOf(const QJsonObject& object, const char* name)
{
    const QString key = keyOf(object, name);
    return key.isEmpty() ? QJsonValue(QJsonValue::Undefined) : object.value(key);
}

QString textOf(const QJsonObject& object, const char* name) { return fieldOf(object, name).toString(); }

// Anybody may have written the file, and its texts are shown in windows and terminals: nothing in them turns a line
// round, hides, or is obeyed. Joiners between letters stay: Persian and emoji are written with them.
QString cleanText(QString line)
{
    line.truncate(longestSavedLine);
    QString clean;
    qsizetype begin = 0;
    for (qsizetype i = 1; i + 1 < line.size(); ++i) {
        const bool isJoiner = line[i] == QChar(0x200C) || line[i] == QChar(0x200D);
        if (!isJoiner || line[i - 1].unicode() < 0x80 || line[i + 1].unicode() < 0x80)
            continue;
        clean += unmaskedText(line.sliced(begin, i - begin).toUtf8()) + line[i];
        begin = i + 1;
    }
    return clean + unmaskedText(line.sliced(begin).toUtf8());
}

QString cleanLines(const QString& text)
{
    QStringList lines = text.split(QLatin1Char('\n')).mid(0, mostLines);
    for (QString& line : lines)
        line = cleanText(line);
    return lines.join(QLatin1Char('\n'));
}

/// What the file has of redis://X@host: where the password is kept elsewhere, X is the user, unless it speaks against
/// itself: earlier versions kept there what was a password.
Result<QList<ConnectionSpec>> readSpecs(const QJsonObject& object, const QJsonArray& uris, PasswordSource source)
{
    const bool isElsewhere = source == PasswordSource::Keychain || source == PasswordSource::Command;
    QList<ConnectionSpec> specs;
    for (const QJsonValue& uri : uris) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri.toString());
        if (!spec)
            return fail(spec.error());
        if (isElsewhere && !spec->password.isEmpty() && !looksLikePassword(QString::fromUtf8(spec->password.reveal())))
            spec->givePassword(Secret());
        spec->settleLoneWord();
        for (Endpoint& endpoint : spec->endpoints) {
            if (kubeTargetOf(endpoint) && !textOf(object, "kube").isEmpty())
                endpoint.via.clear(); // the field takes precedence over its copy
        }
        specs.append(std::move(*spec));
    }
    // Ignoring a malformed target would connect to the pod's address from this machine.
    const QJsonValue kube = fieldOf(object, "kube");
    if (!kube.isString() && !kube.isUndefined() && !kube.isNull())
        return fail(parseKubeTarget({}).error());
    if (specs.isEmpty() && kube.toString().isEmpty())
        return fail(ErrorKind::Usage, ConnectionText::tr("the connection has no URI"));
    return withKube(specs, kube.toString(), textOf(object, "kube_secret"));
}

/// One text is a list of one.
QJsonArray listOf(const QJsonValue& value) { return value.isString() ? QJsonArray { value } : value.toArray(); }

void removeField(QJsonObject& object, const char* name)
{
    // Qt 6.8 can crash when it looks up a null key.
    if (const QString key = keyOf(object, name); !key.isEmpty())
        object.remove(key);
}

/// A URI that does not parse may still have a password in it.
QJsonObject withoutPasswords(QJsonObject object)
{
    QJsonArray uris;
    const QJsonArray written = listOf(fieldOf(object, "uris"));
    for (const QJsonValue& value : written)
        uris.append(withoutSecrets(value.toString(), LoneWord::Judged));
    removeField(object, "uris");
    object.insert(QStringLiteral("uris"), uris);
    for (const char* name : { "name", "note" }) {
        if (const QString key = keyOf(object, name); !key.isEmpty() && object.value(key).isString())
            object.insert(key, withoutSecrets(object.value(key).toString(), LoneWord::Judged));
    }
    object.remove(QStringLiteral("password_value"));
    if (textOf(object, "sentinel_password") != passwordSourceName(PasswordSource::Keychain))
        removeField(object, "sentinel_password");
    return object;
}

/// A word that guards something and is not understood counts as *read-only*, and is told.
bool readReadOnly(const QJsonValue& value, bool otherwise, QStringList& doubts)
{
    if (value.isUndefined() || value.isNull())
        return otherwise;
    const std::optional<bool> truth = truthOf(value.isString() ? value.toString() : value.toVariant().toString());
    if (!truth)
        doubts.append(
            ConnectionText::tr("'read_only' must be true or false. The connection is read-only until you fix this"));
    return truth.value_or(true);
}

/// Names the fields that nobody knows. True where one of them was probably to guard the connection.
bool doubtUnknownFields(const QJsonObject& object, QStringList& doubts)
{
    constexpr std::array fields { "id", "name", "group", "uris", "environment", "read_only", "password",
        "password_command", "note", "last_used", "password_refresh", "sentinel_password", "databases", "match",
        "listen", "kube", "kube_secret", "recorder" };
    const QStringList guardWords { QStringLiteral("env"), QStringLiteral("stage"), QStringLiteral("production"),
        QStringLiteral("prod"), QStringLiteral("protected"), QStringLiteral("writable") };
    static const QStringList known = [&fields] {
        return fields | std::views::transform([](const char* field) { return bareName(QString::fromLatin1(field)); })
            | std::ranges::to<QStringList>();
    }();
    bool isGuarded = false;
    for (const QString& key : object.keys()) {
        const QString bare = bareName(key);
        if (known.contains(bare))
            continue;
        const qsizetype near = std::distance(known.cbegin(), closestWord(known, QStringView(bare)));
        const char* meant = near < known.size() ? fields[size_t(near)]
            : guardWords.contains(bare)         ? "environment"
                                                : nullptr;
        const QByteArrayView word(meant ? meant : "");
        const bool guards = (word == "environment" || word == "read_only") && keyOf(object, meant).isEmpty();
        isGuarded = isGuarded || guards;
        const QString shown = displayText(key.toUtf8(), longestShownName);
        doubts.append(guards ? ConnectionText::tr(
                          "unknown field '%1' (did you mean '%2'?). The connection is read-only until you fix this")
                                   .arg(shown, QString::fromLatin1(meant))
                             : ConnectionText::tr("unknown field '%1'").arg(shown));
    }
    return isGuarded;
}

/// `"tls": true` beside an address without TLS: the password would go over the wire in the clear.
bool wantsOtherTls(const QJsonObject& object, const QList<ConnectionSpec>& specs)
{
    for (const char* name : { "tls", "ssl" }) {
        const QJsonValue value = fieldOf(object, name);
        if (!value.isUndefined() && !value.isNull() && truthOf(value.toVariant().toString()).value_or(true)
            && std::ranges::contains(specs, LinkKind::Tcp, &ConnectionSpec::link))
            return true;
    }
    return false;
}

/// An invalid scope is an error: ignoring it would show an incomplete list as complete.
Status readScope(const QJsonObject& object, SavedConnection& connection)
{
    const QJsonValue written = fieldOf(object, "databases");
    const QStringList parts
        = written.isArray() ? written.toVariant().toStringList() : QStringList { written.toVariant().toString() };
    const Result<DatabaseChoice> databases = parseDatabaseChoice(parts.join(QLatin1Char(',')));
    if (!databases || written.isObject())
        return fail(ErrorKind::Usage, ConnectionText::tr("'databases' must be 'all' or a list such as 0,3-5"));
    connection.databases = *databases;
    const QJsonValue match = fieldOf(object, "match");
    const QJsonArray patterns = match.isArray() ? match.toArray()
        : match.isUndefined() || match.isNull() ? QJsonArray()
                                                : QJsonArray { match };
    for (const QJsonValue& pattern : patterns) {
        if (pattern.toString().isEmpty())
            return fail(ErrorKind::Usage, ConnectionText::tr("'match' must be a list of key patterns"));
        connection.matches.append(patternOfTyped(pattern.toString().toUtf8()));
    }
    return {};
}

ListenChoice readListen(const QJsonObject& object, QStringList& doubts)
{
    const std::optional<ListenChoice> listen
        = listenChoiceByName(fieldOf(object, "listen").toVariant().toString().trimmed().toLower());
    if (!listen)
        doubts.append(
            ConnectionText::tr("'listen' must be auto, notifications, tracking or poll. Lockscope is using auto"));
    return listen.value_or(ListenChoice::Auto);
}

void readPasswordOptions(const QJsonObject& object, SavedConnection& connection, QStringList& doubts)
{
    const QJsonArray words = fieldOf(object, "password_command").toArray();
    for (const QJsonValue& word : words)
        connection.passwordCommand.append(word.toString());
    if (!keyOf(object, "password_refresh").isEmpty()) {
        const auto refresh = parsePasswordRefresh(fieldOf(object, "password_refresh").toVariant().toString());
        connection.passwordRefresh = refresh.value_or(defaultPasswordRefresh);
        if (!refresh)
            doubts.append(refresh.error().detail);
    }
    connection.hasSentinelPassword
        = textOf(object, "sentinel_password") == passwordSourceName(PasswordSource::Keychain);
    if (!connection.hasSentinelPassword && !keyOf(object, "sentinel_password").isEmpty())
        doubts.append(ConnectionText::tr(
            "'sentinel_password' must be set to 'keychain' because passwords are not read from this file"));
}

/// `doubts`: what was not understood, though the connection can be used.
Result<SavedConnection> readConnection(const QJsonObject& object, QStringList& doubts)
{
    SavedConnection connection;
    connection.id = cleanLine(textOf(object, "id"));
    connection.name = cleanLine(withoutSecrets(textOf(object, "name"), LoneWord::Judged));
    connection.group = cleanGroup(textOf(object, "group"));
    const std::optional<PasswordSource> source = passwordSourceByName(textOf(object, "password").trimmed().toLower());
    if (!source && !keyOf(object, "password").isEmpty()) // not quoted: it may be a password
        doubts.append(ConnectionText::tr("'password' must be none, ask, keychain or command. Until you fix this, you "
                                         "will be prompted for the password"));
    connection.passwordSource = source.value_or(PasswordSource::Ask);
    Result<QList<ConnectionSpec>> specs = readSpecs(object, listOf(fieldOf(object, "uris")), connection.passwordSource);
    if (!specs)
        return fail(specs.error());
    connection.specs = std::move(*specs);
    if (wantsOtherTls(object, connection.specs))
        return fail(ErrorKind::Usage,
            ConnectionText::tr("the connection has TLS enabled, so its address must start with rediss://"));
    // Whoever dropped it has to be asked for it.
    const auto isHidden = [](const ConnectionSpec& spec) { return spec.isLoneWord; };
    if (connection.passwordSource == PasswordSource::None && std::ranges::any_of(connection.specs, isHidden))
        connection.passwordSource = PasswordSource::Ask;
    if (connection.id.isEmpty())
        connection.id = newConnectionId();
    if (connection.name.isEmpty())
        connection.name = connection.uris().value(0);
    const QJsonValue environment = fieldOf(object, "environment");
    const std::optional<Environment> known = environmentByName(environment.toString().trimmed().toLower());
    const bool isSaid = !environment.isUndefined() && !environment.isNull() && environment != QJsonValue(QString());
    if (isSaid && !known)
        return fail(ErrorKind::Usage,
            ConnectionText::tr("unknown environment: use development, staging, production or unspecified"));
    connection.environment = known.value_or(Environment::Unspecified);
    // Where it is not said, what can do harm is read-only.
    connection.readOnly
        = readReadOnly(fieldOf(object, "read_only"), connection.environment == Environment::Production, doubts);
    connection.readOnly = doubtUnknownFields(object, doubts) || connection.readOnly;
    readPasswordOptions(object, connection, doubts);
    connection.listen = readListen(object, doubts);
    connection.recorder = cleanLine(withoutSecrets(textOf(object, "recorder")));
    if (const Status scope = readScope(object, connection); !scope)
        return fail(scope.error());
    connection.note = cleanLines(withoutSecrets(textOf(object, "note"), LoneWord::Judged));
    const QDateTime used = QDateTime::fromString(textOf(object, "last_used"), Qt::ISODateWithMs);
    connection.lastUsedMs = used.isValid() ? std::max<qint64>(0, used.toMSecsSinceEpoch()) : 0;
    connection.entry.written = withoutPasswords(object);
    return connection;
}

QJsonObject toJson(const SavedConnection& connection)
{
    QJsonObject object { { QStringLiteral("id"), connection.id }, { QStringLiteral("name"), connection.name },
        { QStringLiteral("uris"), QJsonArray::fromStringList(connection.uris()) },
        { QStringLiteral("environment"), QString(environmentName(connection.environment)) },
        { QStringLiteral("read_only"), connection.readOnly },
        { QStringLiteral("password"), QString(passwordSourceName(connection.passwordSource)) } };
    // The URIs repeat the target, so that a version without Kubernetes refuses them instead of dialing them.
    const std::optional<KubeTarget> kube = kubeTargetOf(connection.specs);
    const auto isInKube = [&kube](const ConnectionSpec& spec) { return kubeTargetOf(spec.endpoint()) == kube; };
    if (kube && std::ranges::all_of(connection.specs, isInKube))
        object.insert(QStringLiteral("kube"), kube->text());
    if (kube && !connection.specs.first().kubeSecret.isEmpty())
        object.insert(QStringLiteral("kube_secret"), connection.specs.first().kubeSecret);
    if (!connection.group.isEmpty())
        object.insert(QStringLiteral("group"), connection.group);
    if (!connection.passwordCommand.isEmpty())
        object.insert(QStringLiteral("password_command"), QJsonArray::fromStringList(connection.passwordCommand));
    if (connection.passwordRefresh != defaultPasswordRefresh)
        object.insert(QStringLiteral("password_refresh"), passwordRefreshText(connection.passwordRefresh));
    if (connection.hasSentinelPassword)
        object.insert(QStringLiteral("sentinel_password"), QString(passwordSourceName(PasswordSource::Keychain)));
    if (const QString databases = connection.databases.text(); !databases.isEmpty())
        object.insert(QStringLiteral("databases"), databases);
    const auto patterns = connection.matches | std::views::transform(typedPattern) | std::ranges::to<QJsonArray>();
    if (!patterns.isEmpty())
        object.insert(QStringLiteral("match"), patterns);
    if (connection.listen != ListenChoice::Auto)
        object.insert(QStringLiteral("listen"), QString(listenChoiceName(connection.listen)));
    if (!connection.recorder.isEmpty())
        object.insert(QStringLiteral("recorder"), connection.recorder);
    if (!connection.note.isEmpty())
        object.insert(QStringLiteral("note"), connection.note);
    if (connection.lastUsedMs > 0)
        object.insert(QStringLiteral("last_used"),
            QDateTime::fromMSecsSinceEpoch(connection.lastUsedMs, QTimeZone::utc()).toString(Qt::ISODateWithMs));
    return object;
}

/// For a terminal too: whoever has written the file.
QString shownName(const QString& name) { return displayText(name.simplified().toUtf8(), longestShownName); }

/// The entry as it goes into the file: what has changed is written anew, the rest stays as it was.
QJsonObject entryOf(const SavedConnection& connection)
{
    const QJsonObject now = toJson(connection);
    QStringList told;
    const Result<SavedConnection> read = readConnection(connection.entry.written, told);
    if (connection.entry.written.isEmpty() || !read)
        return now;
    const QJsonObject before = toJson(*read);
    QStringList names = now.keys() + before.keys();
    names.removeDuplicates();
    QStringList changed;
    std::ranges::copy_if(
        names, std::back_inserter(changed), [&](const QString& name) { return now.value(name) != before.value(name); });
    // Whoever has changed something has seen what the connection may do: from then on the file says it.
    const auto isEdit
        = [](const QString& name) { return name != QLatin1StringView("last_used") && name != QLatin1StringView("id"); };
    if (std::ranges::any_of(changed, isEdit))
        changed += { QStringLiteral("environment"), QStringLiteral("read_only") };
    changed += { QStringLiteral("uris"), QStringLiteral("password") }; // may have had a password in it
    QJsonObject entry = connection.entry.written;
    for (const QString& name : std::as_const(changed)) {
        removeField(entry, name.toLatin1().constData());
        if (now.contains(name))
            entry.insert(name, now.value(name));
    }
    return entry;
}

} // namespace

QLatin1StringView passwordSourceName(PasswordSource source) { return sourceNames[int(source)]; }

std::optional<PasswordSource> passwordSourceByName(QStringView name)
{
    for (int i = 0; i < passwordSourceCount; ++i) {
        if (name == sourceNames[i])
            return PasswordSource(i);
    }
    return std::nullopt;
}

QStringList SavedConnection::uris() const
{
    QStringList texts;
    for (ConnectionSpec spec : specs) {
        spec.settleLoneWord();
        texts.append(spec.redactedUri());
    }
    return texts;
}

QString newConnectionId() { return QUuid::createUuid().toString(QUuid::WithoutBraces); }

QString topologyTitle(const SavedConnection& connection)
{
    if (connection.specs.size() > 1)
        return ConnectionText::tr("Quorum of %1 masters").arg(connection.specs.size());
    const ConnectionSpec spec = connection.specs.value(0);
    switch (spec.topology) {
    case Topology::Sentinel:
        return ConnectionText::tr("Sentinel");
    case Topology::Cluster:
        return ConnectionText::tr("Cluster");
    case Topology::Sandbox:
        return ConnectionText::tr("Sandbox");
    case Topology::Standalone:
        break;
    }
    return spec.link == LinkKind::Unix ? ConnectionText::tr("Unix socket") : ConnectionText::tr("Standalone");
}

QString cleanLine(const QString& text) { return cleanText(text.simplified()); }

QString cleanGroup(const QString& group)
{
    QStringList names;
    for (const QString& part : cleanLine(group).split(QLatin1Char('/'))) {
        if (const QString name = part.simplified(); !name.isEmpty())
            names.append(name);
    }
    return names.join(QLatin1Char('/'));
}

const SavedConnection* SavedConnections::byId(const QString& id) const
{
    const int index = indexOf(id);
    return index < 0 ? nullptr : &connections[index];
}

Result<SavedConnection> SavedConnections::find(const QString& name) const
{
    QList<SavedConnection> found;
    QStringList names;
    for (const SavedConnection& connection : connections) {
        const QString path
            = connection.group.isEmpty() ? connection.name : connection.group + QLatin1Char('/') + connection.name;
        if (names.size() < mostNamesTold)
            names.append(shownName(path));
        if (path == name)
            return connection;
        if (connection.name == name)
            found.append(connection);
    }
    if (found.size() == 1)
        return found.first();
    if (found.size() > 1)
        return fail(ErrorKind::Usage,
            ConnectionText::tr("several saved connections are named %1; use GROUP/NAME").arg(shownName(name)));
    if (connections.size() > names.size())
        names.append(QString(QChar(0x2026)));
    return fail(ErrorKind::Usage,
        names.isEmpty() ? ConnectionText::tr("there are no saved connections")
                        : ConnectionText::tr("no saved connection is named %1; available: %2")
                              .arg(shownName(name), names.join(QStringLiteral(", "))));
}

QStringList SavedConnections::groups() const
{
    QStringList names;
    for (const SavedConnection& connection : connections) {
        if (!connection.group.isEmpty() && !names.contains(connection.group))
            names.append(connection.group);
    }
    names.sort(Qt::CaseInsensitive);
    return names;
}

int SavedConnections::indexOf(const QString& id) const
{
    for (int i = 0; i < connections.size(); ++i) {
        if (connections[i].id == id)
            return i;
    }
    return -1;
}

void SavedConnections::put(const SavedConnection& connection)
{
    const int index = indexOf(connection.id);
    if (index < 0)
        connections.append(connection);
    else
        connections[index] = connection;
}

Result<SavedConnections> parseSavedConnections(const QByteArray& text)
{
    const Result<QJsonObject> document = parseVersionedJson(plainText(text), { bookVersion });
    if (!document)
        return fail(document.error());
    const QJsonObject& root = *document;
    if (!root.value(QLatin1StringView("connections")).isArray())
        return fail(ErrorKind::Unreadable, ConnectionText::tr("the file does not contain a list of connections"));
    SavedConnections book;
    book.root = root;
    book.root.remove(QLatin1StringView("connections"));
    const QJsonArray connections = root.value(QLatin1StringView("connections")).toArray();
    QSet<QString> ids;
    for (const QJsonValue& value : connections) {
        QStringList doubts;
        Result<SavedConnection> connection = readConnection(value.toObject(), doubts);
        const QString name = shownName(textOf(value.toObject(), "name"));
        if (connection && !ids.contains(connection->id)) {
            ids.insert(connection->id);
            for (const QString& doubt : std::as_const(doubts))
                book.doubts.append(ConnectionText::tr("%1: %2").arg(shownName(connection->name), doubt));
            book.connections.append(std::move(*connection));
            continue;
        }
        book.faults.append(ConnectionText::tr("%1: %2").arg(name.isEmpty() ? QStringLiteral("?") : name,
            connection ? ConnectionText::tr("duplicate connection ID") : connection.error().detail));
        book.unread.append(withoutPasswords(value.toObject()));
    }
    return book;
}

QByteArray connectionBookText(const SavedConnections& book)
{
    QJsonArray list;
    for (const SavedConnection& connection : book.connections)
        list.append(entryOf(connection));
    for (const QJsonValue& value : book.unread)
        list.append(value);
    QJsonObject root = book.root;
    root.insert(QStringLiteral("version"), bookVersion);
    root.insert(QStringLiteral("connections"), list);
    return QJsonDocument(root).toJson(QJsonDocument::Indented);
}

QByteArray connectionListJson(const SavedConnections& book)
{
    QJsonArray list;
    for (const SavedConnection& connection : book.connections)
        list.append(toJson(connection));
    return QJsonDocument(QJsonObject { { QStringLiteral("connections"), list } }).toJson(QJsonDocument::Compact);
}

} // namespace lockscope
