// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"

#include "base/config/conftext.h"
#include "base/config/inifile.h"
#include "base/errortext.h"
#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/logging.h"
#include "base/text/addresssecrets.h"
#include "base/text/truthword.h"
#include "connections/kubeaccess.h"
#include "operations/model/safetysettings.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QHash>

#include <algorithm>
#include <optional>

namespace lockscope {

namespace {

struct SettingEntry {
    Setting setting;
    const char* key;
    QMetaType::Type type;
    bool isOnByDefault = false;
};

constexpr SettingEntry settingTable[settingCount] = {
    { Setting::Theme, "ui/theme", QMetaType::QString },
    { Setting::WindowGeometry, "window/geometry", QMetaType::QByteArray },
    { Setting::WindowState, "window/state", QMetaType::QByteArray },
    { Setting::TableLayout, "table/layout", QMetaType::QByteArray },
    { Setting::RecentUris, "connections/recent", QMetaType::QStringList },
    { Setting::HideEnded, "table/hideEnded", QMetaType::Bool },
    { Setting::ReducedMotion, "ui/reducedMotion", QMetaType::Bool },
    { Setting::SavedViews, "table/views", QMetaType::QByteArray },
    { Setting::Listen, "connections/listen", QMetaType::QString },
    { Setting::VerifyRate, "connections/budget", QMetaType::Int },
    { Setting::Environments, "connections/environments", QMetaType::QStringList },
    { Setting::ShowBrief, "table/showBrief", QMetaType::Bool, true },
    { Setting::StressLab, "lab/run", QMetaType::QByteArray },
    { Setting::RecordingOff, "recording/off", QMetaType::Bool },
    { Setting::RecordingExcept, "recording/except", QMetaType::QStringList },
    { Setting::RecordingMegabytes, "recording/megabytes", QMetaType::Int },
    { Setting::RecordingDays, "recording/days", QMetaType::Int },
    { Setting::RecordingTokenPrefix, "recording/token_prefix", QMetaType::Bool },
    { Setting::Panels, "window/panels", QMetaType::QByteArray },
    { Setting::OpenTabs, "window/tabs", QMetaType::QByteArray },
    { Setting::Language, "ui/language", QMetaType::QString },
    { Setting::OpenFolds, "window/folds", QMetaType::QStringList },
    { Setting::SafetyLimit, "safety/maximum-locks-per-act", QMetaType::Int },
};

constexpr qint64 largestSettingsFile = 4 * 1024 * 1024;
constexpr int maximumRecentUris = 10;
constexpr qsizetype maximumEnvironments = 200;

const SettingEntry& entryOf(Setting setting) { return settingTable[int(setting)]; }

/// Whether a remembered environment is that of this server. Sentinels watch several masters, which only their names
/// tell apart.
bool isAbout(const QString& entry, const ConnectionSpec& spec)
{
    const Result<ConnectionSpec> said = parseConnectionUri(entry.section(QLatin1Char(' '), 1, 1));
    return said && said->sentinelMaster == spec.sentinelMaster
        && std::ranges::any_of(
            said->endpoints, [&spec](const Endpoint& endpoint) { return spec.endpoints.contains(endpoint); });
}

/// Pod addresses change, so a production mark also covers the unmarked addresses of its context and target.
bool protectsKubeTarget(const QString& entry, const ConnectionSpec& spec)
{
    if (!kubeTargetOf(spec.endpoint()) || environmentByName(entry.section(u' ', 0, 0)) != Environment::Production)
        return false;
    const Result<ConnectionSpec> said = parseConnectionUri(entry.section(u' ', 1, 1));
    return said && said->endpoint().via == spec.endpoint().via;
}

} // namespace

/// The file as it was read last, and what has been set since.
class Settings::Store {
public:
    /// Empty: memory only.
    explicit Store(QString file)
        : m_file(std::move(file))
    {
        read();
    }
    ~Store() { saveOrWarn(); }
    Store(const Store&) = delete;
    Store& operator=(const Store&) = delete;

    [[nodiscard]] QVariant value(Setting setting) const
    {
        const auto changed = m_changed.constFind(setting);
        return changed != m_changed.constEnd() ? *changed : m_ini.value(Settings::keyOf(setting));
    }
    void setValue(Setting setting, const QVariant& value) { m_changed.insert(setting, value); }
    [[nodiscard]] bool isUnreadable() const { return m_error.has_value(); }
    [[nodiscard]] const QString& file() const { return m_file; }
    [[nodiscard]] Status sync();
    void saveOrWarn()
    {
        if (const Status saved = m_changed.isEmpty() ? Status() : sync(); !saved)
            qCWarning(logUi).noquote() << errorMessage(saved.error());
    }

private:
    void read();

    const QString m_file;
    IniFile m_ini;
    std::optional<Error> m_error; // of reading
    QHash<Setting, QVariant> m_changed;
};

void Settings::Store::read()
{
    m_error.reset();
    if (m_file.isEmpty() || !QFileInfo::exists(m_file)) {
        m_ini = IniFile();
        return;
    }
    if (const Result<QByteArray> text = readText(m_file, largestSettingsFile))
        m_ini = IniFile(*text);
    else
        m_error = text.error();
}

Status Settings::Store::sync()
{
    if (m_file.isEmpty())
        return {};
    std::optional<FileLock> lock;
    if (!m_changed.isEmpty()) {
        if (const Status made = makeFolderOf(m_file); !made)
            return made;
        if (const Status taken = lock.emplace(m_file).take(); !taken)
            return taken;
    }
    read();
    if (m_error)
        return fail(*m_error); // what cannot be read is not replaced
    if (m_changed.isEmpty())
        return {};
    IniFile ini = m_ini;
    for (auto [setting, value] : m_changed.asKeyValueRange())
        ini.setValue(Settings::keyOf(setting), value);
    if (const Status saved = saveFile(m_file, ini.text()); !saved)
        return saved;
    m_ini = ini;
    m_changed.clear();
    return {};
}

Settings::Settings(std::shared_ptr<Store> store)
    : m_store(std::move(store))
{
    dropSecrets();
}

// Earlier versions took the password of redis://PASSWORD@host for a user, and wrote it down.
void Settings::dropSecrets()
{
    for (const Setting setting : { Setting::RecentUris, Setting::Environments }) {
        const QStringList before = value(setting).toStringList();
        QStringList entries = before;
        for (QString& entry : entries)
            entry = withoutSecrets(entry, LoneWord::Judged);
        if (entries != before)
            setValue(setting, entries);
    }
}

Settings Settings::standard() { return inFile(SafetySettings::standardFile()); }

Settings Settings::inFile(const QString& path) { return Settings(std::make_shared<Store>(path)); }

Settings Settings::inMemory() { return inFile(QString()); }

QVariant Settings::value(Setting setting) const
{
    QVariant value = m_store->value(setting);
    const QMetaType type(entryOf(setting).type);
    // Words, yes and no, and numbers may have been written by hand.
    if (value.typeId() == QMetaType::QString && type.id() != QMetaType::QByteArray
        && type.id() != QMetaType::QStringList)
        value = QString::fromUtf8(withoutComment(value.toString().toUtf8()).trimmed());
    if (value.typeId() == QMetaType::QString && type.id() == QMetaType::Bool)
        return truthOf(value.toString()).value_or(entryOf(setting).isOnByDefault);
    if (!value.isValid() && entryOf(setting).isOnByDefault)
        return true;
    if (!value.isValid() || !value.canConvert(type) || !value.convert(type))
        return QVariant(type);
    return value;
}

void Settings::setValue(Setting setting, const QVariant& value)
{
    Q_ASSERT(!value.isValid() || value.typeId() == entryOf(setting).type);
    m_store->setValue(setting, value);
    // Several that are set together are written together.
    QMetaObject::invokeMethod(
        QCoreApplication::instance(),
        [store = std::weak_ptr<Store>(m_store)] {
            if (const std::shared_ptr<Store> alive = store.lock())
                alive->saveOrWarn();
        },
        Qt::QueuedConnection);
}

Status Settings::sync() { return m_store->sync(); }

ThemeMode Settings::themeMode() const
{
    return themeModeByName(value(Setting::Theme).toString()).value_or(ThemeMode::System);
}

void Settings::setThemeMode(ThemeMode mode) { setValue(Setting::Theme, themeModeName(mode)); }

ListenChoice Settings::listenChoice() const
{
    return listenChoiceByName(value(Setting::Listen).toString()).value_or(ListenChoice::Auto);
}

void Settings::setListenChoice(ListenChoice choice) { setValue(Setting::Listen, QString(listenChoiceName(choice))); }

QStringList Settings::recentUris() const { return value(Setting::RecentUris).toStringList(); }

void Settings::addRecentUris(const QList<ConnectionSpec>& masters)
{
    QStringList together;
    for (const ConnectionSpec& master : masters)
        together.append(storableUri(master));
    const QString entry = together.join(QLatin1Char(' '));
    QStringList uris = recentUris();
    uris.removeAll(entry);
    uris.prepend(entry);
    setValue(Setting::RecentUris, QStringList(uris.mid(0, maximumRecentUris)));
}

// One entry a server, `NAME URI`, the newest first.
Environment Settings::environmentOf(const QList<ConnectionSpec>& masters) const
{
    if (m_store->isUnreadable())
        return Environment::Production;
    Environment strictest = Environment::Unspecified;
    const QStringList entries = value(Setting::Environments).toStringList();
    for (const ConnectionSpec& master : masters) {
        const auto entry
            = std::ranges::find_if(entries, [&master](const QString& candidate) { return isAbout(candidate, master); });
        const auto protectsTarget = [&master](const QString& other) { return protectsKubeTarget(other, master); };
        if (entry == entries.end() && std::ranges::any_of(entries, protectsTarget))
            strictest = Environment::Production;
        if (entry == entries.end())
            continue;
        const auto said = environmentByName(entry->section(QLatin1Char(' '), 0, 0));
        strictest = stricterOf(strictest, said.value_or(Environment::Production));
    }
    return strictest;
}

Status Settings::setEnvironmentOf(const QList<ConnectionSpec>& masters, Environment environment)
{
    QStringList entries = value(Setting::Environments).toStringList();
    for (const ConnectionSpec& master : masters) {
        entries.removeIf([&master](const QString& entry) { return isAbout(entry, master); });
        if (environment != Environment::Unspecified && !master.endpoints.isEmpty())
            entries.prepend(QString(environmentName(environment)) + QLatin1Char(' ') + storableUri(master));
    }
    const QStringList kept = entries.mid(0, maximumEnvironments);
    if (kept != value(Setting::Environments).toStringList())
        setValue(Setting::Environments, kept);
    return sync(); // also where an earlier call has failed
}

QString Settings::file() const { return m_store->file(); }

QString Settings::keyOf(Setting setting) { return QLatin1StringView(entryOf(setting).key); }

QString storableUri(ConnectionSpec spec)
{
    spec.password = Secret();
    return spec.redactedUri();
}

} // namespace lockscope
