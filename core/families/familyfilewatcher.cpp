// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyfilewatcher.h"

#include "base/files/textfile.h"
#include "base/platform/hostsystem.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"

#include <QFileInfo>

namespace lockscope {

QString standardFamilyFile()
{
    if (const QString named = qEnvironmentVariable("LOCKSCOPE_FAMILIES_FILE"); !named.isEmpty())
        return named;
    return configFolder() + QStringLiteral("/families.conf");
}

Result<std::optional<QByteArray>> readFamilyFile(const QString& path)
{
    // In UTF-16 it has twice as many bytes.
    return readTextIfPresent(path, 2 * maximumFamilyFileBytes);
}

FamilyFileWatcher::FamilyFileWatcher(QString path, QObject* parent)
    : QObject(parent)
    , m_path(std::move(path))
{
}

QString FamilyFileWatcher::name() const { return QFileInfo(m_path).fileName(); }

void FamilyFileWatcher::load()
{
    Result<std::optional<QByteArray>> text = readFamilyFile(m_path);
    if (!text) {
        m_error = text.error();
        m_text.reset();
        Q_EMIT loaded();
        return;
    }
    const bool isSame = m_text == *text && !m_error && m_exists == text->has_value();
    m_error.reset();
    m_exists = text->has_value();
    if (isSame)
        return; // something else in that folder
    m_text = *text;
    take(text->value_or(QByteArray()));
    Q_EMIT loaded();
}

void FamilyFileWatcher::take(const QByteArray& text)
{
    const FamilyFileContents contents = parseFamilyFile(text, name());
    m_faults = contents.faults;
    m_doubts = contents.doubts;
    if (!m_faults.isEmpty())
        return;
    const auto registry = FamilyRegistry::instance().withDeclared(contents.families, contents.owners, contents.groups);
    if (!registry) {
        m_error = registry.error();
        return;
    }
    FamilyRegistry::install(*registry);
    Q_EMIT installed();
}

void FamilyFileWatcher::follow()
{
    m_follower = std::make_unique<FileFollower>(m_path);
    connect(m_follower.get(), &FileFollower::changed, this, &FamilyFileWatcher::load);
}

QStringList FamilyFileWatcher::faultTexts() const
{
    QStringList texts;
    if (m_error)
        texts += errorMessage(*m_error);
    for (const FamilyFileFault& fault : m_faults)
        texts += faultText(fault, name());
    return texts;
}

QStringList FamilyFileWatcher::doubtTexts() const
{
    QStringList texts;
    for (const FamilyFileFault& doubt : m_doubts)
        texts += faultText(doubt, name());
    return texts;
}

qsizetype FamilyFileWatcher::families() const { return FamilyRegistry::instance().declaredIds().size(); }

} // namespace lockscope

#include "moc_familyfilewatcher.cpp"
