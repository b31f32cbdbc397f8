// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "locks/status/listenmode.h"
#include "redis/connectionuri.h"
#include "redis/environment.h"

#include <QVariant>

#include <memory>

namespace lockscope {

/// Everything that is remembered between two runs; the table in settings.cpp gives each its key, type and default.
enum class Setting : quint8 {
    Theme,
    WindowGeometry,
    WindowState,
    TableLayout,
    RecentUris,
    HideEnded,
    ReducedMotion,
    SavedViews,
    Listen, ///< as listenChoiceName() says
    VerifyRate, ///< keys a second; 0: the default
    Environments,
    ShowBrief, ///< short-lived locks have rows; true by default
    StressLab, ///< what the last run was told, as JSON; without addresses
    RecordingOff, ///< nothing is recorded, whatever is watched
    RecordingExcept, ///< names of the recordings of those connections that are not recorded
    RecordingMegabytes, ///< 0: the default
    RecordingDays, ///< 0: the default
    RecordingTokenPrefix,
    Panels, ///< the visible panels of the Locks page, as JSON
    OpenTabs, ///< JSON; see shell/storedtabs.h
    Language, ///< a locale name; empty: the system language
    OpenFolds, ///< the names of the card's open folds
    SafetyLimit, ///< only for writing; SafetySettings reads the limit that is in effect
};
inline constexpr int settingCount = int(Setting::SafetyLimit) + 1;

/// The store of the settings: a file, or memory only (screenshots, tests). A value of the wrong type reads as the
/// default. Holds no secrets: URIs are stored without their password. What is set is written soon, when the event loop
/// runs, and at the latest with the object's end; the file keeps what else stands in it.
class Settings {
public:
    /// The user's own file, in the standard place.
    [[nodiscard]] static Settings standard();
    [[nodiscard]] static Settings inFile(const QString& path);
    [[nodiscard]] static Settings inMemory();

    [[nodiscard]] QVariant value(Setting setting) const;
    void setValue(Setting setting, const QVariant& value);
    [[nodiscard]] QByteArray bytes(Setting setting) const { return value(setting).toByteArray(); }

    /// Takes over what other programs of ours have written since, and writes what is new here. Errors: Storage,
    /// Unreadable; what is new is then tried again with the next call.
    Status sync();

    [[nodiscard]] ThemeMode themeMode() const;
    void setThemeMode(ThemeMode mode);
    [[nodiscard]] ListenChoice listenChoice() const;
    void setListenChoice(ListenChoice choice);
    /// An entry a deployment: its URI, or those of all masters of a quorum with blanks between them.
    [[nodiscard]] QStringList recentUris() const;
    /// Puts them first, as one entry; keeps the newest ten.
    void addRecentUris(const QList<ConnectionSpec>& masters);
    /// What the operator said of these servers, whatever database or user was asked for then: of several words the
    /// strictest. Unspecified where nothing is remembered, Production where what is remembered cannot be read.
    [[nodiscard]] Environment environmentOf(const QList<ConnectionSpec>& masters) const;
    /// Replaces what was said of each of them; Unspecified forgets it. On the disk when it returns; errors as of
    /// sync(): the next start would not know it.
    [[nodiscard]] Status setEnvironmentOf(const QList<ConnectionSpec>& masters, Environment environment);

    /// `FILE:LINE: …` for each line of the file that has no effect; translated. SafetySettings checks the limit.
    [[nodiscard]] QStringList faults() const;

    [[nodiscard]] QString file() const; ///< empty: in memory
    [[nodiscard]] static QString keyOf(Setting setting);

private:
    class Store;
    explicit Settings(std::shared_ptr<Store> store);
    std::shared_ptr<Store> m_store;
};

/// The URI without its password: what may be stored.
[[nodiscard]] QString storableUri(ConnectionSpec spec);

} // namespace lockscope
