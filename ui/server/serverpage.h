// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "server/ratehistory.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <optional>

class QComboBox;
class QLabel;
class QProgressBar;
class QSplitter;
class QStackedWidget;
class QToolButton;

namespace lockscope {

class MessageStrip;
class RatePlot;

/// The Doctor's checks, beside the facts about the server: what it is, how whole the picture of its locks is, which
/// lock libraries it has served, what we cost it, and rates over the last minutes. While it is hidden nothing is asked
/// or drawn.
class ServerPage final : public QWidget {
    Q_OBJECT
public:
    /// Both outlive the page; `history` is filled by the window.
    ServerPage(const Session& session, RateHistory& history, QWidget* parent = nullptr);

    void focusChecks(); ///< of the Doctor
    /// Holds the plots still; the rates are collected on.
    void setPaused(bool paused);
    [[nodiscard]] bool isPaused() const { return m_pausedAtMs.has_value(); }
    [[nodiscard]] RatePlot* plot(Rate rate) const { return m_plots[size_t(rate)]; }
    [[nodiscard]] const RateHistory& history() const { return m_history; }
    [[nodiscard]] int draws() const { return m_draws; } ///< how often the plots were drawn

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum Row : quint8 {
        Address,
        Name,
        Role,
        Policy,
        Memory,
        Clients,
        Latency,
        Locks,
        Pass,
        Scan,
        Gap,
        Listening,
        ClientList,
        Load,
        Budget,
        Backlog,
        Events,
        rowCount
    };
    [[nodiscard]] QWidget* buildRates();
    [[nodiscard]] QWidget* buildCounters();
    [[nodiscard]] QWidget* buildSection(const QString& title, Row first, Row last);
    [[nodiscard]] QWidget* buildLibraries();
    [[nodiscard]] QWidget* buildPlots();
    void beginAnew();
    void tick();
    void askServer();
    void refresh();
    void draw();
    void set(Row row, const QString& text);
    [[nodiscard]] qint64 spanMs() const;

    const Session& m_session;
    RateHistory& m_history;
    std::optional<ServerFacts> m_report;
    bool m_asking = false;
    std::optional<qint64> m_pausedAtMs;
    int m_ticks = 0;
    int m_draws = 0;
    QTimer m_timer;
    std::array<QLabel*, rowCount> m_values {};
    std::array<RatePlot*, rateCount> m_plots {};
    MessageStrip* m_message;
    QWidget* m_checks = nullptr;
    QLabel* m_pausedNote = nullptr;
    QLabel* m_libraries = nullptr;
    QProgressBar* m_progress = nullptr;
    QStackedWidget* m_plotPages = nullptr;
    QSplitter* m_halves = nullptr; // the checks, and the body
    QComboBox* m_span = nullptr;
    QToolButton* m_pause = nullptr;
};

} // namespace lockscope
