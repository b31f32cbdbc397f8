// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/alertfixture.h"

#include <QFile>

namespace lockscope {

AlertFixture::AlertFixture(const QString& program)
    : m_cli(program)
{
    m_cli.setEnvironment(QStringLiteral("XDG_DATA_HOME"), m_cli.path(QStringLiteral("data")));
    m_cli.setEnvironment(QStringLiteral("LOCKSCOPE_ALERTS_FILE"), m_cli.path(QStringLiteral("alerts.conf")));
    m_cli.setEnvironment(QStringLiteral("no_proxy"), QStringLiteral("*"));
    writeRules({});
}

AlertFixture::~AlertFixture()
{
    if (m_recorder)
        stopRecorder();
}

void AlertFixture::writeRules(const QByteArray& text)
{
    QFile file(m_cli.path(QStringLiteral("alerts.conf")));
    if (!file.open(QIODevice::WriteOnly))
        qFatal("cannot write alerts.conf");
    file.write(text + "[hook log]\ncommand = tee -a " + m_cli.path(QStringLiteral("told")).toUtf8() + '\n');
}

QProcess& AlertFixture::startRecorder(const QStringList& options)
{
    m_recorder = m_cli.start(QStringList { QStringLiteral("record"), QStringLiteral("--alerts") } + options);
    return *m_recorder;
}

CliResult AlertFixture::stopRecorder()
{
    const std::unique_ptr<QProcess> recorder = std::move(m_recorder);
    recorder->terminate();
    return CliFixture::finish(*recorder);
}

QString AlertFixture::recordingsFolder() const { return m_cli.path(QStringLiteral("data/lockscope/recordings")); }

QList<QJsonObject> AlertFixture::alerts()
{
    return m_cli.run({ QStringLiteral("alerts"), QStringLiteral("--json") }).lines();
}

bool AlertFixture::isQuiet()
{
    const CliResult result = m_cli.run({ QStringLiteral("alerts"), QStringLiteral("--json") });
    return result.status == 0 && result.out.isEmpty();
}

QList<QJsonObject> AlertFixture::messages() const
{
    QFile file(m_cli.path(QStringLiteral("told")));
    const CliResult log { 0, file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(), {} };
    return log.lines();
}

QStringList AlertFixture::firingKeys(const char* rule) const
{
    QStringList keys;
    for (const QJsonObject& alert : messages()) {
        if (alert.value(u"rule") == QLatin1StringView(rule) && alert.value(u"state") == QLatin1StringView("firing"))
            keys += alert.value(u"keys").toVariant().toStringList();
    }
    keys.removeDuplicates();
    keys.sort();
    return keys;
}

} // namespace lockscope
