// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "common/lockrequest.h"

#include <QScrollArea>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace lockscope {

class Badge;
class FactRows;
class HoldStepView;
class Settings;
class StepBox;
struct FactSheet;

/// Lays a card out: the verdict and the buttons, then the facts, the warnings and the next step, above two folds. While
/// it shows the same locks, text that becomes shorter leaves its room empty. It decides nothing. GUI thread.
class CardView final : public QScrollArea {
    Q_OBJECT
public:
    enum class Fold : quint8 { Evidence, Value };

    /// `settings` remembers the open folds, and outlives the view.
    CardView(Settings& settings, QWidget* parent);

    /// `target` are the locks that the card describes; the buttons act on nothing else. `sheet` supplies the steps
    /// of the card's hold, and may be null.
    void showCard(const LockCard& card, const LockSubject& target, const FactSheet* sheet = nullptr);
    [[nodiscard]] const LockCard& card() const { return m_card; }
    [[nodiscard]] const LockSubject& target() const { return m_target; }
    [[nodiscard]] StepBox* stepBox() const { return m_step; }
    /// The badge above the card. A caller may move it into a header that lives as long as the view.
    [[nodiscard]] QWidget* verdictBadge() const;

    /// A muted line below the subject, such as its database; empty: none.
    void setPlace(const QString& text);
    /// Takes ownership of a widget that replaces the next step and its buttons during showOwnControls(true).
    void setOwnControls(QWidget* controls);
    void showOwnControls(bool isShown);
    /// Takes ownership of a row of buttons, which has a layout and stands above those of the next step. Call it once.
    void addPageButtons(QWidget* buttons);
    /// Takes ownership of a widget. It follows the rows of Evidence, or precedes those of Value.
    /// A fold is hidden while its rows and widgets are.
    void addToFold(Fold fold, QWidget* widget);
    /// The empty layout between the next step and the folds, for the caller's widgets.
    [[nodiscard]] QBoxLayout* notes() const { return m_notes; }
    /// Places `button` after the token, and takes ownership.
    void addTokenButton(QWidget* button);

    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void cardShown();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct FoldParts {
        QWidget* section = nullptr;
        QToolButton* button = nullptr;
        QWidget* content = nullptr;
        FactRows* rows = nullptr;
    };

    void buildFacts();
    [[nodiscard]] FoldParts buildFold(const QString& name, const QString& title);
    void rememberFold(const QString& name, bool isOpen);
    void orderCardTabs();
    void keepRoom();
    void forgetRoom();
    void showHeading();
    void showStepText();
    void showEvidence();
    void forgetSelections();

    Settings& m_settings;
    LockCard m_card;
    LockSubject m_target;
    Badge* m_verdict;
    QWidget* m_summary; // the text between the buttons and the folds
    QLabel* m_subject;
    QLabel* m_place;
    QLabel* m_reason;
    FactRows* m_facts;
    FactRows* m_decisive;
    QLabel* m_warnings;
    HoldStepView* m_holdSteps;
    StepBox* m_step;
    QWidget* m_ownControls;
    QWidget* m_pageButtons = nullptr;
    QBoxLayout* m_notes;
    std::array<FoldParts, 2> m_folds {};
};

} // namespace lockscope
