// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"

#include "base/config/confreader.h"
#include "base/config/conftext.h"
#include "base/config/inifile.h"
#include "base/files/savefile.h"
#include "base/logging.h"
#include "base/text/addresssecrets.h"
#include "base/text/truthword.h"
#include "common/settingsmigration.h"
#include "connections/kubeaccess.h"
#include "errors/errortext.h"
#include "operations/model/safetysettings.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QHash>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <ranges>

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

struct SettingsText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Settings)
};

/// A word, a truth value or a number as somebody may have typed it: with quotes or a comment, which may have commas.
QString typedWordOf(const IniFile::Entry& entry)
{
    return QString::fromUtf8(withoutQuotes(withoutComment(entry.value)).trimmed());
}

/// What the setting accepts; empty if it accepts this value.
QString expectedInsteadOf(const SettingEntry& setting, const QString& word)
{
    bool isNumber = false;
    const int number = word.toInt(&isNumber);
    if (word.isEmpty())
        return {};
    if (setting.type == QMetaType::Bool && !truthOf(word))
        return SettingsText::tr("yes or no");
    if (setting.type == QMetaType::Int && (!isNumber || number < 0))
        return SettingsText::tr("a whole number without a unit");
    if (setting.setting == Setting::Theme && !themeModeByName(word.toLower()))
        return SettingsText::tr("system, light or dark");
    if (setting.setting == Setting::Listen && !listenChoiceByName(word.toLower()))
        return SettingsText::tr("auto, notifications, tracking or poll");
    if (setting.setting == Setting::Language && QLocale(word).language() != QLocale::English
        && QLocale(word).script() != QLocale::SimplifiedChineseScript)
        return SettingsText::tr("en or zh_CN");
    return {};
}

/// The same for the items of a list.
QString expectedInsteadOfItems(Setting setting, const QStringList& items)
{
    static const QRegularExpression separator(QStringLiteral(R"([\s;|'\x{ff0c}\x{ff1b}\x{3001}])"));
    for (const QString& item : items) {
        if (setting == Setting::RecordingExcept && item.contains(separator))
            return SettingsText::tr("a comma-separated list of names, without a comment");

        const QStringList words = QString::fromUtf8(withoutComment(item.toUtf8())).split(u' ');
        const bool isMark = words.size() == 2 && environmentByName(words.first()) && parseConnectionUri(words.last());
        if (setting == Setting::Environments && !item.isEmpty() && !isMark)
            return SettingsText::tr("a comma-separated list of items such as 'production redis://db-1'");
    }
    return {};
}

/// Why the line has no effect; empty if it has one, or if another reader checks it.
QString faultOfEntry(const IniFile& ini, const IniFile::Entry& entry)
{
    const QString key = entry.name.section(u'/', -1).toLower().replace(u'_', u'-');
    if (key == u"maximum-locks-per-act" || entry.name.startsWith(u"safety/", Qt::CaseInsensitive))
        return {};
    const auto mustBe = [&entry](const QString& expected) {
        return expected.isEmpty() ? QString() : SettingsText::tr("%1 must be %2").arg(entry.name, expected);
    };
    if (key == u"announce-actions")
        return mustBe(truthOf(typedWordOf(entry)) ? QString() : SettingsText::tr("yes or no"));

    const auto* setting = std::ranges::find_if(settingTable, [&entry](const SettingEntry& known) {
        return entry.name.compare(QLatin1StringView(known.key), Qt::CaseInsensitive) == 0;
    });
    // Other versions store layouts that this one does not know.
    if (entry.value.startsWith('@') || entry.value.startsWith("\"@") || isRetiredSetting(entry.name))
        return {};
    if (setting == std::end(settingTable))
        return SettingsText::tr("unknown setting '%1'").arg(withoutSecrets(entry.name, LoneWord::Judged).left(60));

    const IniFile::Entry used = ini.find(QLatin1StringView(setting->key)).value_or(entry);
    if (used.line != entry.line && used.value != entry.value)
        return SettingsText::tr("line %1 overrides this setting").arg(used.line);
    if (setting->type == QMetaType::QStringList)
        return mustBe(expectedInsteadOfItems(setting->setting, ini.value(used.name).toStringList()));
    return mustBe(expectedInsteadOf(*setting, typedWordOf(entry)));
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
    Q_DISABLE_COPY(Store)

    [[nodiscard]] QVariant value(Setting setting) const
    {
        if (m_changed.contains(setting))
            return m_changed.value(setting);
        if (m_migrated.contains(setting))
            return m_migrated.value(setting);

        const QString key = Settings::keyOf(setting);
        const QMetaType::Type type = entryOf(setting).type;
        const std::optional<IniFile::Entry> entry = m_ini.find(key);
        const bool isWord = entry && type != QMetaType::QByteArray && type != QMetaType::QStringList;
        return isWord && !entry->value.startsWith('@') ? typedWordOf(*entry) : m_ini.value(key);
    }
    [[nodiscard]] const IniFile& ini() const { return m_ini; }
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
    QHash<Setting, QVariant> m_migrated; // of m_ini; written only together with a change
    QHash<Setting, QVariant> m_changed;
};

void Settings::Store::read()
{
    m_error.reset();
    if (m_file.isEmpty() || !QFileInfo::exists(m_file)) {
        m_ini = IniFile();
        m_migrated.clear();
        return;
    }
    if (const Result<IniFile> ini = readIniFile(m_file))
        m_ini = *ini;
    else
        m_error = ini.error();
    m_migrated = migratedSettings(m_ini);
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
    QHash<Setting, QVariant> values = m_migrated;
    values.insert(m_changed);
    for (auto [setting, value] : values.asKeyValueRange())
        ini.setValue(Settings::keyOf(setting), value);
    if (const Status saved = saveFile(m_file, ini.text()); !saved)
        return saved;
    m_ini = ini;
    m_migrated.clear();
    m_changed.clear();
    return {};
}

Settings::Settings(std::shared_ptr<Store> store)
    : m_store(std::move(store))
{
}

Settings Settings::standard() { return inFile(SafetySettings::standardFile()); }

Settings Settings::inFile(const QString& path) { return Settings(std::make_shared<Store>(path)); }

Settings Settings::inMemory() { return inFile(QString()); }

QVariant Settings::value(Setting setting) const
{
    QVariant value = m_store->value(setting);
    const QMetaType type(entryOf(setting).type);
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
    return themeModeByName(value(Setting::Theme).toString().toLower()).value_or(ThemeMode::System);
}

void Settings::setThemeMode(ThemeMode mode) { setValue(Setting::Theme, themeModeName(mode)); }

ListenChoice Settings::listenChoice() const
{
    return listenChoiceByName(value(Setting::Listen).toString().toLower()).value_or(ListenChoice::Auto);
}

void Settings::setListenChoice(ListenChoice choice) { setValue(Setting::Listen, QString(listenChoiceName(choice))); }

QStringList Settings::recentUris() const { return value(Setting::RecentUris).toStringList(); }

void Settings::addRecentUris(const QList<ConnectionSpec>& masters)
{
    const auto together = masters | std::views::transform(storableUri) | std::ranges::to<QStringList>();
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

QStringList Settings::faults() const
{
    const IniFile& ini = m_store->ini();
    QList<ConfFault> found;
    for (const IniFile::UnreadableLine& line : ini.unreadableLines()) {
        if (line.section.compare(u"safety", Qt::CaseInsensitive) != 0 && !line.mentions(u"maximum-locks-per-act"))
            found.append({ line.line, SettingsText::tr("expected [SECTION] or NAME=VALUE") });
    }
    for (const IniFile::Entry& entry : ini.entries()) {
        if (const QString fault = faultOfEntry(ini, entry); !fault.isEmpty())
            found.append({ entry.line, fault });
    }

    sortByLine(found);
    QStringList texts;
    for (const ConfFault& fault : std::as_const(found))
        texts += faultText(fault, file());
    return texts;
}

QString Settings::file() const { return m_store->file(); }

QString Settings::keyOf(Setting setting) { return QLatin1StringView(entryOf(setting).key); }

QString storableUri(ConnectionSpec spec)
{
    spec.password = Secret();
    return spec.redactedUri();
}

} // namespace lockscope
