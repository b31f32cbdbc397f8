// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/scenario.h"

#include <QDir>
#include <QRegularExpression>

#include <array>
#include <zlib.h>

namespace lockscope::replay {

namespace {

qint64 scenarioTime(const QByteArray& text)
{
    static const QRegularExpression form(QStringLiteral("^(-?[0-9.]+)(ms|s|m|h)$"));
    static const QHash<QString, double> units { { QStringLiteral("ms"), 1 }, { QStringLiteral("s"), 1000 },
        { QStringLiteral("m"), 60'000 }, { QStringLiteral("h"), 3'600'000 } };
    if (text == "forever")
        return never;
    const QRegularExpressionMatch match = form.match(QString::fromUtf8(text));
    if (!match.hasMatch())
        qFatal("not a time: %s", text.constData());
    return qRound64(match.captured(1).toDouble() * units.value(match.captured(2)));
}

Settings takeSettings(QByteArrayList& words)
{
    Settings settings;
    while (!words.isEmpty() && words.first().contains('=')) {
        const QByteArray word = words.takeFirst();
        settings.values.insert(word.left(word.indexOf('=')), word.mid(word.indexOf('=') + 1));
    }
    return settings;
}

/// zlib reads uncompressed files too.
QByteArray scenarioFile(const QString& path)
{
    gzFile file = gzopen(QFile::encodeName(path).constData(), "rb");
    if (!file)
        qFatal("cannot read %s", qPrintable(path));
    QByteArray text;
    std::array<char, 16'384> buffer {};
    for (int size = 0; (size = gzread(file, buffer.data(), unsigned(buffer.size()))) > 0;)
        text.append(buffer.data(), size);
    gzclose(file);
    return text;
}

void addScenarioLine(Scenario& scenario, const QByteArray& line, const QDir& folder)
{
    QByteArrayList words = line.split(' ');
    const QByteArray verb = words.takeFirst();
    const QByteArray rest = words.join(' ');
    const Settings settings = takeSettings(words);
    if (verb == "worker") {
        scenario.workers += settings;
    } else if (verb == "send") {
        scenario.commands.append({ settings.time("at"), settings.time("every", never), settings.time("until", never),
            settings.text("from", "10.9.0.1:40000"), words });
    } else if (verb == "capture") {
        scenario.capture = scenarioFile(folder.filePath(QString::fromUtf8(words.value(0))));
        scenario.captureStartMs = settings.time("at");
        const QByteArray firstUs
            = scenario.capture.left(scenario.capture.indexOf(' ')).replace("OK\n", "").replace('.', "");
        scenario.originMs = firstUs.toLongLong() / 1000 - scenario.captureStartMs;
    } else if (verb == "duration") {
        scenario.duration = Milliseconds(scenarioTime(words.value(0)));
    } else if (verb == "declare") {
        scenario.declarations += rest + '\n';
    } else if (verb == "flags") {
        scenario.flags += words;
    } else if (verb == "expect") {
        scenario.expected += QString::fromUtf8(rest);
    } else {
        qFatal("unknown line: %s", line.constData());
    }
}

} // namespace

qint64 Settings::time(const char* name, qint64 otherwise) const
{
    if (!has(name))
        return otherwise;

    // A worker asks for its times at each action.
    thread_local QHash<QByteArray, qint64> parsed;
    const QByteArray written = text(name);
    const auto known = parsed.constFind(written);
    return known != parsed.cend() ? *known : *parsed.insert(written, scenarioTime(written));
}

QList<Scenario> readScenarios(const QString& folder)
{
    const QDir directory(folder);
    QList<Scenario> scenarios;
    for (const QStringList files = directory.entryList({ QStringLiteral("*.scenarios") });
         const QString& name : files) {
        for (const QByteArrayList lines = scenarioFile(directory.filePath(name)).split('\n');
             const QByteArray& raw : lines) {
            const QByteArray line = raw.simplified();
            if (line.startsWith("scenario "))
                scenarios.emplace_back().name = line.mid(line.indexOf(' ') + 1);
            else if (!line.isEmpty() && !line.startsWith('#') && !scenarios.isEmpty())
                addScenarioLine(scenarios.last(), line, directory);
        }
    }
    return scenarios;
}

} // namespace lockscope::replay
