// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/fuzztargets.h"

#include "base/files/unzip.h"
#include "base/text/bytetext.h"
#include "connections/connectionimport.h"
#include "connections/plainyaml.h"
#include "connections/savedconnections.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

/// One line of a list or a terminal: nothing in it ends the line, turns it round or hides.
void requireHarmless(const QString& text)
{
    fuzz::require(unmaskedText(text.toUtf8()) == text, "a text of others is shown harmlessly");
    // A control character ends a URL, and so does its escape sequence.
    static const QRegularExpression control(QStringLiteral(R"(\\x[01][0-9a-f])"));
    for (QString part : text.split(control)) {
        const QString masked = displayText(part.toUtf8()).remove(u'*');
        // The stored mask of a very short password has fewer asterisks than the displayed one.
        fuzz::require(masked == part.remove(u'*'), "no password is shown");
    }
}

/// What lists, tips and terminals show of a connection.
void requireHarmless(const SavedConnection& connection)
{
    requireHarmless(connection.name);
    requireHarmless(connection.group);
    for (const QString& line : connection.note.split(QLatin1Char('\n')))
        requireHarmless(line);
    for (const ConnectionSpec& spec : connection.specs) {
        for (const Endpoint& endpoint : spec.endpoints)
            requireHarmless(endpoint.text());
    }
    for (const QString& uri : connection.uris())
        requireHarmless(uri);
}

void requireKept(const SavedConnections& book)
{
    const Result<SavedConnections> again = parseSavedConnections(connectionBookText(book));
    fuzz::require(again.has_value(), "what is written can be read");
    // An entry whose password was in the way may be readable without it, and then comes after the others.
    const qsizetype count = book.connections.size();
    fuzz::require(again->connections.mid(0, count) == book.connections, "what is written is read the same");
    fuzz::require(
        again->connections.size() + again->unread.size() == count + book.unread.size(), "what cannot be read is kept");
    for (const SavedConnection& connection : book.connections) {
        fuzz::require(!connection.id.isEmpty() && !connection.name.isEmpty() && !connection.specs.isEmpty(),
            "a connection has an id, a name and a server");
        requireHarmless(connection);
        for (const ConnectionSpec& spec : connection.specs)
            fuzz::require(spec.password.isEmpty(), "the list holds no password");
    }
}

} // namespace

void fuzz::connectionexport(QByteArrayView bytes)
{
    // The import gives each library only what looks like its format, so they also get all bytes directly.
    constexpr qsizetype largest = 1024;
    const Result<QByteArray> unpacked = fileInZip(bytes, ".yaml", largest);
    require(unpacked ? unpacked->size() <= largest : !unpacked.error().detail.isEmpty(), "an archive keeps its limit");
    const Result<QJsonValue> yaml = parsePlainYaml(bytes.toByteArray());
    require(yaml || !yaml.error().detail.isEmpty(), "what is no YAML is explained");

    const Result<ConnectionImport> import = parseConnectionExport(bytes.toByteArray());
    if (!import) {
        require(!import.error().detail.isEmpty(), "what is no export is explained");
        return;
    }
    SavedConnections book;
    for (const ImportedConnection& imported : import->connections) {
        requireHarmless(imported.connection);
        for (const QString& note : imported.notes)
            requireHarmless(note);
        require(imported.isUsable || !imported.notes.isEmpty(), "what cannot be used says why");
        if (imported.isUsable)
            book.put(imported.connection);
    }
    requireKept(book);
}

void fuzz::savedconnections(QByteArrayView bytes)
{
    const Result<SavedConnections> book = parseSavedConnections(bytes.toByteArray());
    if (!book) {
        require(!book.error().detail.isEmpty(), "what is no list is explained");
        return;
    }
    for (const QString& fault : book->faults)
        requireHarmless(fault);
    require(book->faults.size() == book->unread.size(), "each entry that is left out is told");
    requireKept(*book);
}

} // namespace lockscope
