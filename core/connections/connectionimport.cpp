// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionimport.h"

#include "base/files/textfile.h"
#include "base/files/unzip.h"
#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "connections/exportfields.h"
#include "connections/plainyaml.h"
#include "redis/link/sshdestination.h"

#include <QFile>
#include <QHash>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace lockscope {

namespace {

constexpr qsizetype largestExport = 32 * 1024 * 1024;
constexpr qsizetype mostConnections = 10000;
constexpr int longestName = 200;
constexpr quint16 usualSshPort = 22;
constexpr int highestImportedDatabase = 1'000'000;
constexpr qsizetype mostNodes = 100;
constexpr qsizetype deepestFolder = 8;
constexpr qsizetype longestStart = 4096; ///< of a file, where its form is looked for

QString unknownExport()
{
    return ConnectionText::tr("the file is not a valid export from RedisInsight, RESP.app, Another Redis Desktop "
                              "Manager, Tiny RDM or Lockscope");
}

using Names = ExportFields::Names;
using FieldAnswer = ExportFields::Answer;

/// Some write an IPv6 address in brackets.
QString hostOf(const ExportFields& fields)
{
    const QString host = fields.word({ "host", "addr" });
    const bool inBrackets = host.startsWith(QLatin1Char('[')) && host.endsWith(QLatin1Char(']'));
    return inBrackets ? host.mid(1, host.size() - 2) : host;
}

/// The words that people have for it.
std::optional<Environment> environmentOfWord(const QString& word)
{
    static const QHash<QString, Environment> others { { QStringLiteral("prod"), Environment::Production },
        { QStringLiteral("live"), Environment::Production }, { QStringLiteral("stage"), Environment::Staging },
        { QStringLiteral("dev"), Environment::Development } };
    const QString small = word.toLower();
    const auto other = others.constFind(small);
    return other == others.cend() ? environmentByName(small) : std::optional(*other);
}

/// RedisInsight suggests the tag `environment`, and its older versions have no other field for that.
Environment environmentOfTags(const QJsonArray& tags)
{
    Environment strictest = Environment::Unspecified;
    for (const QJsonValue& tag : tags) {
        const ExportFields fields(tag.toObject());
        const QString key = fields.word({ "key" }).toLower();
        const Environment named = environmentOfWord(fields.word({ "value" })).value_or(Environment::Unspecified);
        if (key == u"environment" || key == u"env")
            strictest = stricterOf(strictest, named);
    }
    return strictest;
}

class ImportedEntryReader {
public:
    explicit ImportedEntryReader(const QJsonObject& entry)
        : m_fields(entry)
    {
    }
    ImportedConnection read();

private:
    void readTopology();
    void readNodes(quint16 usualPort);
    void readSentinelPassword();
    void readTls();
    void readFile(Names names, const QString& what, QString& target);
    void readSsh();
    void readGuards();
    void readRest();
    void check();

    ExportFields m_fields;
    ImportedConnection m_result;
    ConnectionSpec m_spec;
    QStringList m_textsOfFiles; // certificates and keys that stand in the export itself
    bool m_isAddressClear = true;
};

ImportedConnection ImportedEntryReader::read()
{
    SavedConnection& connection = m_result.connection;
    connection.id = newConnectionId();
    // Shown in lists: nothing in it may turn a line round or hide.
    const QString name = withoutSecrets(m_fields.text({ "name", "connectionName" }), LoneWord::Judged);
    connection.name = cleanLine(name.left(longestName));
    m_spec.user = m_fields.word({ "username" });
    m_result.password = Secret(m_fields.text({ "password", "auth" }).toUtf8());
    m_spec.database = m_fields.number({ "db", "database", "last_db" }, 0, highestImportedDatabase).value_or(0);
    readTopology();
    readTls();
    readSsh();
    readGuards();
    readRest();
    check();
    return std::move(m_result);
}

void ImportedEntryReader::readTopology()
{
    if (const QString socket = m_fields.word({ "sock", "path" });
        socket.startsWith(QLatin1Char('/')) && hostOf(m_fields).isEmpty()) {
        m_spec.link = LinkKind::Unix;
        m_spec.endpoints = { Endpoint { {}, 0, socket } };
        return;
    }
    const QString type = m_fields.text({ "connectionType", "type" }).toUpper();
    m_spec.sentinelMaster = m_fields.text(
        { "sentinelMaster.name", "sentinelOptions.masterName", "sentinelOptions.name", "sentinel.master" });
    // Tiny RDM keeps the settings of what is switched off.
    if (m_fields.answer({ "sentinel" }) == FieldAnswer::No)
        m_spec.sentinelMaster.clear();
    if (!m_spec.sentinelMaster.isEmpty())
        m_spec.topology = Topology::Sentinel;
    else if (m_fields.answer({ "cluster" }) == FieldAnswer::Yes || type == QLatin1StringView("CLUSTER"))
        m_spec.topology = Topology::Cluster;
    const quint16 usualPort = m_spec.topology == Topology::Sentinel ? 26379 : 6379;
    const qsizetype unclear = m_fields.unclear().size();
    const int port = m_fields.number({ "port" }, 1, 65535).value_or(usualPort);
    m_isAddressClear = m_fields.unclear().size() == unclear;
    m_spec.endpoints = { Endpoint { hostOf(m_fields), quint16(port), {} } };
    if (m_spec.topology != Topology::Standalone)
        readNodes(usualPort);
    if (m_spec.topology == Topology::Sentinel)
        readSentinelPassword();
}

void ImportedEntryReader::readNodes(quint16 usualPort)
{
    const QJsonArray nodes = m_fields.value({ "nodes" }).toArray();
    for (const QJsonValue& node : nodes) {
        ExportFields fields(node.toObject());
        const int port = fields.number({ "port" }, 1, 65535).value_or(usualPort);
        const Endpoint endpoint { hostOf(fields), quint16(port), {} };
        if (!endpoint.host.isEmpty() && !m_spec.endpoints.contains(endpoint) && m_spec.endpoints.size() < mostNodes)
            m_spec.endpoints.append(endpoint);
    }
}

/// There the first password is the Sentinel's; the locks are behind the other one.
void ImportedEntryReader::readSentinelPassword()
{
    const QString nodePassword = m_fields.text({ "sentinelMaster.password", "sentinelOptions.nodePassword",
        "sentinelOptions.sentinelPassword", "sentinel.password" });
    const QString nodeUser = m_fields.text({ "sentinelMaster.username", "sentinel.username" });
    const bool differ
        = nodePassword.toUtf8() != m_result.password.reveal() || (!nodeUser.isEmpty() && nodeUser != m_spec.user);
    if (!nodePassword.isEmpty() && !m_result.password.isEmpty() && differ) {
        m_result.sentinelPassword = m_result.password;
        // Another Redis Desktop Manager sends its only user to the master.
        if (!m_fields.value({ "sentinelOptions" }).isObject())
            m_spec.sentinelUser = std::exchange(m_spec.user, {});
    }
    if (!nodePassword.isEmpty())
        m_result.password = Secret(nodePassword.toUtf8());
    if (!nodeUser.isEmpty())
        m_spec.user = nodeUser;
}

void ImportedEntryReader::readTls()
{
    if (m_spec.link == LinkKind::Unix)
        return;
    readFile({ "caCert.certificate", "sslOptions.ca", "ssl_ca_cert_path", "ssl.caFile", "caCert" },
        ConnectionText::tr("CA certificate"), m_spec.tls.caCertificateFile);
    readFile({ "clientCert.certificate", "sslOptions.cert", "ssl_local_cert_path", "ssl.certFile", "certificate" },
        ConnectionText::tr("client certificate"), m_spec.tls.certificateFile);
    readFile({ "clientCert.key", "sslOptions.key", "ssl_private_key_path", "ssl.keyFile", "keyFile" },
        ConnectionText::tr("client key"), m_spec.tls.keyFile);
    const bool hasCertificate = m_spec.tls != TlsOptions() || !m_textsOfFiles.isEmpty();
    const FieldAnswer wanted = m_fields.answer({ "tls", "ssl", "sslOptions" });
    m_isAddressClear = m_isAddressClear && wanted != FieldAnswer::Unclear;
    // Who names a certificate and forgets the switch means TLS.
    if (wanted == FieldAnswer::No || (wanted == FieldAnswer::Absent && !hasCertificate)) {
        m_spec.tls = {};
        return;
    }
    m_spec.link = LinkKind::Tls;
    m_spec.tls.serverName = m_fields.word({ "tlsServername", "sslOptions.servername", "ssl.sni" });
    const bool checksNot = m_fields.answer({ "verifyServerCert", "sslOptions.rejectUnauthorized" }) == FieldAnswer::No
        || m_fields.answer({ "ssl_ignore_all_errors", "ssl.allowInsecure" }) == FieldAnswer::Yes;
    if (checksNot)
        m_result.notes.append(ConnectionText::tr("The original connection accepted any certificate. Lockscope will "
                                                 "verify the certificate unless you turn verification off."));
    if (!m_textsOfFiles.isEmpty())
        m_result.notes.append(
            ConnectionText::tr("The following items are embedded in the exported file: %1. Save each one as a separate "
                               "file, then select those files in the connection settings.")
                .arg(m_textsOfFiles.join(QStringLiteral(", "))));
    if (m_spec.tls.certificateFile.isEmpty() != m_spec.tls.keyFile.isEmpty()) {
        m_spec.tls.certificateFile.clear();
        m_spec.tls.keyFile.clear();
    }
}

/// A path is taken over. The text of a certificate or key is not: a connection names files, and a private key in the
/// list would be a secret in a file.
void ImportedEntryReader::readFile(Names names, const QString& what, QString& target)
{
    const QString text = m_fields.word(names);
    if (text.startsWith(QLatin1Char('/')) && !text.contains(QLatin1Char('\n')))
        target = text;
    else if (!text.isEmpty())
        m_textsOfFiles.append(what);
}

/// The way is taken over, key and passwords are not: the user's own ssh has its own.
void ImportedEntryReader::readSsh()
{
    SshDestination destination;
    destination.host = m_fields.word({ "sshOptions.host", "ssh.addr", "ssh_host", "sshHost" });
    const FieldAnswer isUsed = m_fields.answer({ "ssh", "use_ssh_tunnel" });
    if (isUsed == FieldAnswer::No || (destination.host.isEmpty() && isUsed == FieldAnswer::Absent))
        return;
    destination.user = m_fields.word({ "sshOptions.username", "ssh.username", "ssh_user" });
    const int port = m_fields.number({ "sshOptions.port", "ssh.port", "ssh_port" }, 1, 65535).value_or(usualSshPort);
    destination.port = port == usualSshPort ? 0 : quint16(port);
    const bool isGood = m_spec.link != LinkKind::Unix && parseSshDestination(destination.text()).has_value();
    if (isGood) {
        for (Endpoint& endpoint : m_spec.endpoints)
            endpoint.via = destination.text();
    }
    const QString shown
        = destination.host.isEmpty() ? QStringLiteral("?") : displayText(destination.text().toUtf8(), longestName);
    m_result.notes.append(
        (isGood ? ConnectionText::tr(
             "The connection uses SSH (%1). SSH keys are not imported; Lockscope uses your existing keys instead.")
                : ConnectionText::tr("The SSH settings (%1) cannot be imported. Enter them manually."))
            .arg(shown));
}

/// What keeps an operator from harm stays on where the export is not clear.
void ImportedEntryReader::readGuards()
{
    SavedConnection& connection = m_result.connection;
    const QString word = m_fields.word({ "environment" });
    const std::optional<Environment> known = environmentOfWord(word);
    if (!word.isEmpty() && !known)
        m_fields.addUnclear("environment", word);
    connection.environment
        = stricterOf(known.value_or(Environment::Unspecified), environmentOfTags(m_fields.value({ "tags" }).toArray()));
    const FieldAnswer readOnly = m_fields.answer({ "connectionReadOnly", "readOnly", "read_only" });
    // Such programs arm nothing: what can do harm begins as read-only.
    connection.readOnly = readOnly == FieldAnswer::Yes || connection.environment == Environment::Production;
    if (m_fields.unclear().isEmpty())
        return;
    connection.readOnly = true;
    m_result.notes.append(ConnectionText::tr(
        "Some settings were not recognized: %1. The connection is read-only until you review its settings.")
                              .arg(m_fields.unclear().join(QStringLiteral(", "))));
}

void ImportedEntryReader::readRest()
{
    SavedConnection& connection = m_result.connection;
    if (!m_result.notes.isEmpty())
        connection.note = m_result.notes.join(QLatin1Char('\n'));
    connection.passwordSource = m_result.password.isEmpty() ? PasswordSource::None : PasswordSource::Ask;
}

/// What the URI parser would refuse is no connection.
void ImportedEntryReader::check()
{
    if (m_spec.topology == Topology::Cluster)
        m_spec.database = 0;
    Result<ConnectionSpec> checked = parseConnectionUri(m_spec.redactedUri());
    if (checked)
        checked->settleLoneWord();
    // A host like `x@y` would be read as another host, with a user.
    if (checked && *checked != m_spec)
        checked = fail(ErrorKind::Usage,
            ConnectionText::tr("a field contains an unexpected value, such as a username in the host field"));
    if (!m_isAddressClear)
        checked = fail(ErrorKind::Usage,
            ConnectionText::tr("the server address is ambiguous (%1); fix it in the exported file")
                .arg(m_fields.unclear().join(QStringLiteral(", "))));
    m_result.isUsable = checked.has_value();
    if (checked)
        m_result.connection.specs = { *checked };
    else
        m_result.notes.append(ConnectionText::tr("The connection cannot be used: %1.").arg(checked.error().detail));
    if (m_result.connection.name.isEmpty())
        m_result.connection.name = checked ? checked->endpoint().text() : QStringLiteral("?");
}

/// A list of our own, from a colleague or another machine. A command in it would run here: it is shown, not taken over.
ConnectionImport readOwnList(const SavedConnections& book)
{
    ConnectionImport import;
    import.program = QStringLiteral("Lockscope");
    for (SavedConnection connection : book.connections) {
        ImportedConnection imported;
        if (connection.passwordSource == PasswordSource::Command)
            imported.notes.append(
                ConnectionText::tr("The password command was not imported: %1")
                    .arg(displayText(connection.passwordCommand.join(QLatin1Char(' ')).toUtf8(), longestName)));
        const QString secret = connection.specs.first().kubeSecret;
        if (!secret.isEmpty())
            imported.notes.append(ConnectionText::tr("The Kubernetes Secret was not imported: %1").arg(secret));
        for (ConnectionSpec& spec : connection.specs)
            spec.kubeSecret.clear();
        if (connection.passwordSource != PasswordSource::None || !secret.isEmpty())
            connection.passwordSource = PasswordSource::Ask;
        connection.passwordCommand.clear();
        connection.hasSentinelPassword = false; // the keychain entry belongs to the old id
        connection.id = newConnectionId();
        connection.lastUsedMs = 0;
        imported.connection = connection;
        imported.isUsable = true;
        import.connections.append(imported);
    }
    for (qsizetype i = 0; i < book.faults.size(); ++i) {
        ImportedConnection unread;
        const QString name = book.unread.at(i).toObject().value(QLatin1StringView("name")).toString();
        unread.connection.id = newConnectionId();
        unread.connection.name
            = name.isEmpty() ? QStringLiteral("?") : displayText(name.simplified().toUtf8(), longestName);
        unread.notes = { ConnectionText::tr("The connection cannot be used: %1.").arg(book.faults[i]) };
        import.connections.append(unread);
    }
    return import;
}

/// `connections --json` has no version, and its connections have URIs.
std::optional<SavedConnections> ownBookOf(const QJsonDocument& document)
{
    QJsonObject root = document.object();
    const QJsonArray connections = root.value(QLatin1StringView("connections")).toArray();
    const bool isOurs = std::ranges::any_of(connections,
        [](const QJsonValue& value) { return value.toObject().value(QLatin1StringView("uris")).isArray(); });
    if (!isOurs || connections.size() > mostConnections)
        return std::nullopt;
    if (!root.contains(QLatin1StringView("version")))
        root.insert(QStringLiteral("version"), 1);
    Result<SavedConnections> book = parseSavedConnections(QJsonDocument(root).toJson(QJsonDocument::Compact));
    return book ? std::optional(std::move(*book)) : std::nullopt;
}

QJsonArray entriesOf(const QJsonDocument& document)
{
    if (document.isArray())
        return document.array();
    const QJsonObject root = document.object();
    const QJsonValue list = ExportFields(root).value({ "databases", "connections" });
    if (list.isArray())
        return list.toArray();
    return root.contains(QLatin1StringView("host")) ? QJsonArray { root } : QJsonArray();
}

/// The names of the groups by their ids.
QHash<QString, QString> groupsOf(const QJsonDocument& document)
{
    QHash<QString, QString> groups;
    const QJsonArray described = document.object().value(QLatin1StringView("groups")).toArray();
    for (const QJsonValue& group : described) {
        const ExportFields fields(group.toObject());
        groups.insert(fields.text({ "id" }), cleanGroup(fields.text({ "name" })));
    }
    return groups;
}

/// RESP.app and Tiny RDM keep connections inside of their groups.
void addEntries(
    const QJsonArray& entries, const QString& folder, const QHash<QString, QString>& groups, ConnectionImport& import)
{
    for (const QJsonValue& value : entries) {
        if (import.connections.size() > mostConnections)
            return;
        const QJsonObject entry = value.toObject();
        const ExportFields fields(entry);
        const QJsonValue inside = fields.value({ "connections" });
        if (inside.isArray()) {
            const QString name = fields.text({ "name", "groupName" });
            const QString below
                = folder.count(QLatin1Char('/')) < deepestFolder ? folder + QLatin1Char('/') + name : folder;
            addEntries(inside.toArray(), cleanGroup(below), groups, import);
            continue;
        }
        import.connections.append(ImportedEntryReader(entry).read());
        const QString group = groups.value(fields.text({ "groupId" }), cleanGroup(fields.text({ "group" })));
        import.connections.last().connection.group = cleanGroup(folder + QLatin1Char('/') + group);
    }
}

QString programOf(const QJsonArray& entries)
{
    for (const QJsonValue& entry : entries) {
        const QJsonObject object = entry.toObject();
        if (object.contains(QLatin1StringView("addr")))
            return QStringLiteral("Tiny RDM");
        if (object.value(QLatin1StringView("type")) == QLatin1StringView("group")
            || object.contains(QLatin1StringView("timeout_connect")))
            return QStringLiteral("RESP.app");
    }
    return QStringLiteral("RedisInsight");
}

struct ReadExport {
    QJsonDocument document;
    QString program; ///< where the form tells it
};

/// The forms in which programs wrap their lists.
Result<ReadExport> openExport(const QByteArray& text)
{
    const Result<QJsonDocument> json = parseJson(text);
    if (json)
        return ReadExport { *json, {} };
    const QByteArray bare = text.simplified();
    if (bare.isEmpty())
        return fail(ErrorKind::Usage, json.error().detail);
    const QJsonDocument encoded
        = QJsonDocument::fromJson(QByteArray::fromBase64(QByteArray(bare).replace(' ', QByteArray())));
    if (!encoded.isNull())
        return ReadExport { encoded, QStringLiteral("Another Redis Desktop Manager") };
    // What begins like JSON is meant so: where it goes wrong helps more than that it is none.
    static const QRegularExpression jsonStart(QStringLiteral("\\A(\\s*(//|#|/\\*|```).*\\n)*\\s*([{]|\\[)"));
    if (QString::fromUtf8(text.first(std::min(text.size(), longestStart))).contains(jsonStart))
        return fail(ErrorKind::Usage, json.error().detail);
    const Result<QJsonValue> yaml = parsePlainYaml(text);
    if (yaml && yaml->isArray())
        return ReadExport { QJsonDocument(yaml->toArray()), QStringLiteral("Tiny RDM") };
    if (yaml && yaml->isObject() && yaml->toObject().contains(QLatin1StringView("connections")))
        return ReadExport { QJsonDocument(yaml->toObject()), QStringLiteral("Tiny RDM") };
    static const QRegularExpression yamlStart(QStringLiteral("(^|\\n)(- +|\\s*connections:|[\\s-]*(name|addr):)"));
    const bool isMeantAsYaml = QString::fromUtf8(text.first(std::min(text.size(), longestStart))).contains(yamlStart);
    return fail(ErrorKind::Usage, !yaml && isMeantAsYaml ? yaml.error().detail : unknownExport());
}

} // namespace

Result<ConnectionImport> parseConnectionExport(const QByteArray& bytes)
{
    if (bytes.size() > largestExport)
        return fail(ErrorKind::Usage, ConnectionText::tr("the file is larger than %1 KiB").arg(largestExport / 1024));
    const Result<QByteArray> list = isZip(bytes) ? fileInZip(bytes, ".yaml", largestExport) : Result<QByteArray>(bytes);
    if (!list)
        return fail(ErrorKind::Usage, list.error().detail);
    const Result<ReadExport> opened = openExport(plainText(*list));
    if (!opened)
        return fail(opened.error());
    if (const std::optional<SavedConnections> own = ownBookOf(opened->document))
        return readOwnList(*own);
    const QJsonArray entries = entriesOf(opened->document);
    if (entries.isEmpty())
        return fail(ErrorKind::Usage, unknownExport());
    ConnectionImport import;
    import.program = opened->program.isEmpty() ? programOf(entries) : opened->program;
    addEntries(entries, {}, groupsOf(opened->document), import);
    if (import.connections.size() > mostConnections)
        return fail(ErrorKind::NotSupported,
            ConnectionText::tr("the file contains more than %1 connections").arg(mostConnections));
    if (import.connections.isEmpty())
        return fail(ErrorKind::Usage, ConnectionText::tr("the groups in the file contain no connections"));
    return import;
}

Result<ConnectionImport> readConnectionExport(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Unreadable, path + QStringLiteral(": ") + file.errorString());
    Result<ConnectionImport> import = parseConnectionExport(file.read(largestExport + 1));
    if (!import)
        return fail(import.error().kind, path + QStringLiteral(": ") + import.error().detail);
    return import;
}

} // namespace lockscope
