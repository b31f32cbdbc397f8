// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrules.h"
#include "alerts/alerttext.h"
#include "alerts/hookcommand.h"

#include "base/config/conftext.h"
#include "base/config/typedduration.h"
#include "base/files/textfile.h"
#include "base/text/closestword.h"
#include "table/filterconflicts.h"
#include "table/filtersyntax.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <functional>

namespace lockscope {

namespace {

constexpr qsizetype longestAlertLine = 8192;
constexpr qint64 mostCounted = 1'000'000'000;

/// What word processors, chats and web pages make of blanks and quotes.
QString asTyped(QString line)
{
    static constexpr std::array<std::pair<char16_t, const char*>, 16> signs { { { 0x00A0, " " }, { 0x2007, " " },
        { 0x2009, " " }, { 0x202F, " " }, { 0x3000, " " }, { 0x200B, "" }, { 0x2060, "" }, { 0xFEFF, "" },
        { 0x00AD, "" }, { 0x201C, "\"" }, { 0x201D, "\"" }, { 0x201E, "\"" }, { 0x2018, "'" }, { 0x2019, "'" },
        { 0xFF1D, "=" }, { 0xFF1E, ">" } } };
    for (const auto& [sign, plain] : signs)
        line.replace(QChar(sign), QLatin1StringView(plain));
    return line;
}

/// Program and arguments: quotes of both kinds hold blanks together, and a backslash stands before a quote that is one.
QStringList wordsOfCommand(const QString& command)
{
    QStringList words;
    QString word;
    QChar quote;
    bool hasWord = false;
    for (qsizetype i = 0; i < command.size(); ++i) {
        const QChar sign = command[i];
        const bool isEscape = sign == u'\\' && quote != u'\'' && i + 1 < command.size()
            && QStringView(u"\"'\\").contains(command[i + 1]);
        if (isEscape) {
            word += command[++i];
        } else if (quote.isNull() ? sign == u'"' || sign == u'\'' : sign == quote) {
            quote = quote.isNull() ? sign : QChar();
        } else if (quote.isNull() && sign.isSpace()) {
            if (hasWord)
                words += std::exchange(word, QString());
            hasWord = false;
            continue;
        } else {
            word += sign;
        }
        hasWord = true;
    }
    return hasWord ? words + QStringList(word) : words;
}

QStringList namesOf(int count, const std::function<QLatin1StringView(int)>& name)
{
    QStringList names;
    for (int i = 0; i < count; ++i)
        names += name(i);
    return names;
}

class AlertFileParser {
public:
    AlertFileParser() { m_contents.rules = shippedAlertRules(); }
    [[nodiscard]] AlertFileContents parse(const QByteArray& text);

private:
    enum class Section : quint8 { None, Rule, Hook, Skipped };

    void readLine(const QString& text);
    void beginSection(const QString& line);
    void endSection();
    void endRule();
    void keepOwnRuleOfLaterName();
    void readEntry(const ConfLine<QStringView>& line);
    void readRule(const QString& key, const QString& value);
    void readHook(const QString& key, const QString& value);
    void readFilter(const QString& value);
    void readCondition(const QString& value);
    void readStates(const QString& value);
    void readSwitch(const QString& key, const QString& value, bool& isOn);
    void readTime(const QString& value, Milliseconds& time);
    void readSeverity(const QString& value, AlertSeverity& severity);
    void addUnknown(const QString& key, const QStringList& known);
    void fault(const QString& message, int line = 0);

    AlertFileContents m_contents;
    Section m_section = Section::None;
    AlertRule m_rule;
    AlertHook m_hook;
    QHash<QString, int> m_seen; // entries of this section, and sections, by line
    QString m_ruleSection; // the name in the header, even an invalid one; empty outside a rule
    bool m_isRuleRejected = false;
    bool m_hasTooManyRules = false;
    bool m_saysSomething = false; // the rule has a filter or a condition
    int m_sectionLine = 0;
    int m_line = 0;
};

AlertFileContents AlertFileParser::parse(const QByteArray& text)
{
    if (text.size() > maximumAlertFileBytes) {
        fault(AlertText::tr("the file is larger than 1 MiB"), 1);
        return std::move(m_contents);
    }
    for (const QByteArray& line : text.split('\n')) {
        ++m_line;
        if (line.size() > longestAlertLine)
            fault(AlertText::tr("the line is longer than 8192 bytes"));
        else
            readLine(asTyped(QString::fromUtf8(line)));
    }
    endSection();
    sortByLine(m_contents.faults);
    sortByLine(m_contents.doubts);
    return std::move(m_contents);
}

void AlertFileParser::fault(const QString& message, int line)
{
    m_contents.faults.append({ line > 0 ? line : m_line, message });
    if (m_ruleSection.isEmpty())
        m_contents.isUsable = false;
    else
        m_isRuleRejected = true;
}

void AlertFileParser::readLine(const QString& text)
{
    const ConfLine<QStringView> line = readConfLine(text);
    if (line.kind == ConfLineKind::Header)
        beginSection(line.text.toString());
    else if (line.kind == ConfLineKind::Entry || line.kind == ConfLineKind::Malformed)
        readEntry(line);
}

void AlertFileParser::beginSection(const QString& line)
{
    endSection();
    m_section = Section::Skipped;
    m_sectionLine = m_line;
    static const QRegularExpression anyRule(
        QStringLiteral(R"(^\[\s*rule\s+([^\]\s][^\]]{0,79}))"), QRegularExpression::CaseInsensitiveOption);
    m_ruleSection = anyRule.match(line).captured(1).trimmed();
    if (m_ruleSection.isEmpty() && line.mid(1).trimmed().startsWith(u"rule", Qt::CaseInsensitive))
        m_ruleSection = line.left(80); // a rule without a name is known by its header

    static const QRegularExpression form(
        QStringLiteral(R"(^\[\s*(rule|hook)\s+([A-Za-z0-9][A-Za-z0-9._-]{0,39})\s*\]\s*([#;].*)?$)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return fault(AlertText::tr("a section header must be [rule NAME] or [hook NAME], where NAME consists of up to "
                                   "40 letters, digits, hyphens, underscores or periods"));
    const QString kind = match.captured(1).toLower();
    const QString name = match.captured(2);
    const QString section = kind + QLatin1Char(' ') + name;
    if (const int earlier = m_seen.value(section); earlier > 0)
        return fault(AlertText::tr("[%1] is already defined on line %2").arg(section, QString::number(earlier)));
    m_seen.insert(section, m_line);
    m_saysSomething = false;
    if (kind == QLatin1StringView("hook")) {
        m_section = Section::Hook;
        m_hook = {};
        m_hook.name = name;
        m_hook.line = m_line;
        return;
    }
    m_section = Section::Rule;
    const auto shipped = std::find_if(m_contents.rules.begin(), m_contents.rules.end(),
        [&name](const AlertRule& rule) { return rule.isShipped && rule.name == name; });
    m_saysSomething = shipped != m_contents.rules.end();
    m_rule = m_saysSomething ? *shipped : AlertRule();
    m_rule.name = name;
    m_rule.line = m_line;
}

/// The rules from `no-ttl` on were shipped after users could name their own rules so. Such a section has a
/// filter or another condition, and keeps its meaning: it replaces the shipped rule instead of inheriting from it.
void AlertFileParser::keepOwnRuleOfLaterName()
{
    const bool isLatestName = m_rule.name == alertConditionName(AlertCondition::Failing)
        || m_rule.name == alertConditionName(AlertCondition::TraceFinding);
    const bool isLaterName = isLatestName || m_rule.name == alertConditionName(AlertCondition::NoTtl)
        || m_rule.name == alertConditionName(AlertCondition::LeaseExpired)
        || m_rule.name == alertConditionName(AlertCondition::Polled)
        || m_rule.name == alertConditionName(AlertCondition::Deadlock)
        || m_rule.name == alertConditionName(AlertCondition::Blocking);
    const auto has = [this](const char* key) { return m_seen.contains(QString::fromLatin1(key)); };
    if (!isLaterName || (has("condition") ? m_rule.name == alertConditionName(m_rule.condition) : !has("filter")))
        return;
    if (isLatestName) {
        m_contents.doubts.append({ m_sectionLine,
            AlertText::tr("this rule replaces the default rule '%1'; rename it to use both").arg(m_rule.name) });
    }
    const AlertRule defaults;
    m_rule.isShipped = false;
    m_rule.condition = has("condition") ? m_rule.condition : defaults.condition;
    m_rule.wait = has("for") ? m_rule.wait : defaults.wait;
    m_rule.keep = has("keep") ? m_rule.keep : defaults.keep;
    m_rule.severity = has("severity") ? m_rule.severity : defaults.severity;
    m_rule.about = has("about") ? m_rule.about : defaults.about;
}

void AlertFileParser::endSection()
{
    const Section ended = std::exchange(m_section, Section::None);
    if (ended == Section::Hook && !m_seen.contains(QStringLiteral("repeat")))
        m_hook.repeat = defaultHookRepeat(m_hook.command);
    if (ended == Section::Rule)
        keepOwnRuleOfLaterName();
    m_seen.removeIf([](const auto& entry) { return !entry.key().contains(QLatin1Char(' ')); });
    if (ended == Section::Hook) {
        if (m_hook.command.isEmpty())
            return fault(AlertText::tr("this hook has no 'command'"), m_sectionLine);
        m_contents.hooks += m_hook;
    }
    if (ended == Section::Rule && !m_isRuleRejected)
        endRule();
    if (std::exchange(m_isRuleRejected, false))
        m_contents.rejectedRules += m_ruleSection;
    m_ruleSection.clear();
}

void AlertFileParser::endRule()
{
    if (!m_saysSomething)
        return fault(AlertText::tr("this rule has neither 'filter' nor 'condition'"), m_sectionLine);
    if (m_rule.condition == AlertCondition::Failing && !m_rule.filterText.isEmpty())
        return fault(
            AlertText::tr("the condition 'failing' is about the server, and accepts no filter"), m_sectionLine);

    const auto same = std::ranges::find(m_contents.rules, m_rule.name, &AlertRule::name);
    if (same != m_contents.rules.end()) {
        *same = m_rule;
    } else if (m_contents.rules.size() < maximumAlertRules) {
        m_contents.rules += m_rule;
    } else {
        m_isRuleRejected = true;
        if (!std::exchange(m_hasTooManyRules, true))
            fault(AlertText::tr("there are more than %1 rules, including the default rules").arg(maximumAlertRules),
                m_sectionLine);
    }
}

void AlertFileParser::readEntry(const ConfLine<QStringView>& line)
{
    if (m_section == Section::Skipped)
        return;
    if (line.kind == ConfLineKind::Malformed)
        return fault(AlertText::tr("expected KEY = VALUE, [SECTION] or a # comment"));
    if (m_section == Section::None)
        return fault(AlertText::tr("this line is outside any section; add a header such as [rule NAME] above it"));
    const QString key = line.key.toString().toLower();
    const QByteArray written = line.value.toUtf8();
    const QByteArrayView plain = withoutComment(written);
    // The quotes of a command belong to its words.
    const QString value = QString::fromUtf8(m_section == Section::Hook ? plain : withoutQuotes(plain)).trimmed();
    if (const int earlier = m_seen.value(key); earlier > 0)
        return fault(AlertText::tr("'%1' is already set on line %2").arg(key, QString::number(earlier)));
    m_seen.insert(key, m_line);
    if (value.isEmpty())
        return fault(AlertText::tr("'%1' has no value").arg(key));
    if (m_section == Section::Rule)
        readRule(key, value);
    else
        readHook(key, value);
}

void AlertFileParser::readRule(const QString& key, const QString& value)
{
    static const QStringList known { QStringLiteral("filter"), QStringLiteral("condition"), QStringLiteral("for"),
        QStringLiteral("keep"), QStringLiteral("severity"), QStringLiteral("about"), QStringLiteral("enabled"),
        QStringLiteral("trace") };
    if (key == u"filter")
        readFilter(value);
    else if (key == u"condition")
        readCondition(value);
    else if (key == u"for")
        readTime(value, m_rule.wait);
    else if (key == u"keep")
        readTime(value, m_rule.keep);
    else if (key == u"severity")
        readSeverity(value, m_rule.severity);
    else if (key == u"about")
        m_rule.about = value;
    else if (key == u"enabled")
        readSwitch(key, value, m_rule.isOn);
    else if (key == u"trace")
        readSwitch(key, value, m_rule.traces);
    else
        addUnknown(key, known);
}

void AlertFileParser::readSwitch(const QString& key, const QString& value, bool& isOn)
{
    const QString word = value.toLower();
    isOn = word == u"yes" || word == u"true";
    if (!isOn && word != u"no" && word != u"false")
        fault(AlertText::tr("'%1' must be yes or no").arg(key));
}

void AlertFileParser::readHook(const QString& key, const QString& value)
{
    static const QStringList known { QStringLiteral("command"), QStringLiteral("limit"), QStringLiteral("states"),
        QStringLiteral("severity"), QStringLiteral("repeat"), QStringLiteral("keys") };
    if (key == u"command") {
        m_hook.command = wordsOfCommand(value);
    } else if (key == u"limit") {
        readTime(value, m_hook.limit);
        if (m_hook.limit < 1s || m_hook.limit > 1h)
            fault(AlertText::tr("'limit' must be a duration from 1s to 1h"));
    } else if (key == u"states") {
        readStates(value);
    } else if (key == u"severity") {
        readSeverity(value, m_hook.severity);
    } else if (key == u"repeat") {
        readTime(value, m_hook.repeat);
        if (m_hook.repeat > 0s && m_hook.repeat < 1s)
            fault(AlertText::tr("'repeat' must be 0 or at least 1s"));
    } else if (key == u"keys") {
        m_hook.wantsWholeKeys = value.toLower() == u"whole";
        if (!m_hook.wantsWholeKeys && value.toLower() != u"short")
            fault(AlertText::tr("'keys' must be short or whole"));
    } else {
        addUnknown(key, known);
    }
}

void AlertFileParser::addUnknown(const QString& key, const QStringList& known)
{
    const auto near = closestWord(known, QStringView(key));
    fault(near == known.end()
            ? AlertText::tr("'%1' is unknown; valid values: %2").arg(key, known.join(QStringLiteral(", ")))
            : AlertText::tr("'%1' is unknown (did you mean '%2'?)").arg(key, *near));
}

void AlertFileParser::readFilter(const QString& value)
{
    const QList<FilterClause> clauses = parseFilterClauses(value);
    for (const FilterClause& clause : clauses) {
        if (!clause.error.isEmpty())
            fault(clause.error);
    }
    const bool endsQuoted = clauses.last().value.startsWith(u'"') || clauses.first().value.startsWith(u'"');
    if (const QString doubt = endsQuoted ? QString() : typedDoubt(value.toUtf8()); !doubt.isEmpty())
        m_contents.doubts.append({ m_line, doubt });
    for (const FilterClause& clause : clauses) {
        const bool isPattern = clause.error.isEmpty() && !clause.text.contains(u'"')
            && (clause.field == FilterField::Text || clause.field == FilterField::Key);
        if (const QString doubt = foreignPatternDoubt(clause.value.toUtf8(), false); isPattern && !doubt.isEmpty())
            m_contents.doubts.append({ m_line, doubt });
    }
    if (const QString remark = alternativesRemark(clauses); !remark.isEmpty())
        m_contents.doubts.append({ m_line, AlertText::tr("%1 Write one rule for each alternative.").arg(remark) });
    m_rule.filterText = upgradedFilter(value.simplified());
    m_rule.filter = LockFilter::parse(m_rule.filterText);
    m_saysSomething = true;
}

void AlertFileParser::readCondition(const QString& value)
{
    const QStringList words = value.toLower().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const QStringList known = namesOf(alertConditionCount, [](int i) { return alertConditionName(AlertCondition(i)); });
    const qsizetype index = known.indexOf(words.first());
    if (index < 0)
        return addUnknown(words.first(), known);
    m_rule.condition = AlertCondition(index);
    m_saysSomething = true;
    const bool counts = m_rule.condition == AlertCondition::MoreThan || m_rule.condition == AlertCondition::FewerThan;
    const bool mayCount = m_rule.condition == AlertCondition::RenewalsMissed
        || m_rule.condition == AlertCondition::WaitersPile || m_rule.condition == AlertCondition::LeaseExpired;
    m_rule.number = m_rule.condition == AlertCondition::WaitersPile ? 10
        : m_rule.condition == AlertCondition::LeaseExpired          ? 3
                                                                    : 2;
    bool isNumber = false;
    const qint64 number = words.value(1).toLongLong(&isNumber);
    if (words.size() > 2
        || (words.size() == 2 && (!isNumber || number < 0 || number > mostCounted || !(counts || mayCount)))
        || (words.size() == 1 && counts))
        return fault(AlertText::tr("a condition must be a single word. Only the following conditions accept a number: "
                                   "renewals-missed, waiters, lease-expired, more-than and fewer-than"));
    if (isNumber)
        m_rule.number = number;
}

void AlertFileParser::readStates(const QString& value)
{
    m_hook.states.clear();
    static const QRegularExpression between(QStringLiteral("[\\s,]+"));
    const QStringList known
        = namesOf(int(NoticeState::Action) + 1, [](int i) { return noticeStateName(NoticeState(i)); });
    for (const QString& word : value.toLower().split(between, Qt::SkipEmptyParts)) {
        if (const qsizetype index = known.indexOf(word); index >= 0)
            m_hook.states += NoticeState(index);
        else
            addUnknown(word, known);
    }
}

void AlertFileParser::readTime(const QString& value, Milliseconds& time)
{
    if (const std::optional<Milliseconds> read = typedDuration(QString(value).remove(u' '), 1s))
        time = *read;
    else
        fault(AlertText::tr("'%1': expected a duration such as 500ms, 30s, 5m, 2h or 1d").arg(value));
}

void AlertFileParser::readSeverity(const QString& value, AlertSeverity& severity)
{
    if (const std::optional<AlertSeverity> read = alertSeverityByName(value))
        severity = *read;
    else
        fault(AlertText::tr("'severity' must be info, warning or critical"));
}

} // namespace

AlertFileContents parseAlertFile(const QByteArray& text) { return AlertFileParser().parse(plainText(text)); }

// Each line that begins with "#" and no blank is an example: taking the "#" away makes it work (a test does).
QByteArray alertFileTemplate()
{
    // The name alone would start the system's `mail`.
    const QString folder = bundledHookFolder();
    const QByteArray mail = (folder.isEmpty() ? QByteArray("PREFIX/share/lockscope/hooks") : folder.toUtf8()) + "/mail";
    QByteArray text = R"(# Custom alert rules for Lockscope. Lines that begin with # are comments.
# Lockscope reloads this file whenever it changes. For all keys, see docs/reference/alerts.md.

# A lock that is held for too long. The filter has the same syntax as in the window.

#[rule slow-invoices]
#filter = lock:invoice:* held>10m
#severity = critical

# A lock that must always have a holder.

#[rule no-scheduler]
#filter = lock:leader:scheduler
#condition = fewer-than 1
#for = 30s

# Change or disable a default rule by using its name: holder-gone, lost, fence-back,
# renewals-missed, waiters, held-long, no-ttl, lease-expired, polled, deadlock, blocking,
# failing or trace-finding.

#[rule waiters]
#condition = waiters 50

#[rule held-long]
#enabled = no

# A hook runs without a shell and receives the alert as JSON on standard input.
# "lockscope-cli help alerts" shows where the bundled hooks are installed.

#[hook mail]
#command = MAIL_HOOK oncall@example.org
#severity = warning
)";
    return text.replace("MAIL_HOOK", mail.contains(' ') ? QByteArray('"' + mail + '"') : mail);
}

} // namespace lockscope
