// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/exportfields.h"

#include "base/text/bytetext.h"
#include "base/text/truthword.h"

#include <QJsonArray>

#include <cmath>

namespace lockscope {

namespace {

constexpr int longestUnclearWord = 40;

QJsonValue valueAt(const QJsonObject& object, const char* path)
{
    QJsonValue value = object;
    for (const QByteArray& name : QByteArray(path).split('.'))
        value = value.toObject().value(QLatin1StringView(name));
    return value.isNull() ? QJsonValue(QJsonValue::Undefined) : value;
}

} // namespace

QJsonValue ExportFields::value(Names names) const
{
    for (const char* name : names) {
        const QJsonValue value = valueAt(m_object, name);
        if (!value.isUndefined())
            return value;
    }
    return QJsonValue::Undefined;
}

QString ExportFields::text(Names names) const
{
    const QJsonValue found = value(names);
    return found.isDouble() ? QString::number(found.toInteger()) : found.toString();
}

ExportFields::Answer ExportFields::answer(Names names)
{
    for (const char* name : names) {
        const Answer answer = answerOf(name, valueAt(m_object, name));
        if (answer != Answer::Absent)
            return answer;
    }
    return Answer::Absent;
}

ExportFields::Answer ExportFields::answerOf(const char* name, const QJsonValue& value)
{
    const auto said = [](bool yes) { return yes ? Answer::Yes : Answer::No; };
    switch (value.type()) {
    case QJsonValue::Null:
    case QJsonValue::Undefined:
        return Answer::Absent;
    case QJsonValue::Bool:
        return said(value.toBool());
    case QJsonValue::Double:
        return said(value.toDouble() != 0);
    case QJsonValue::Array:
        return said(!value.toArray().isEmpty());
    case QJsonValue::Object: {
        const QJsonValue enable = value.toObject().value(QLatin1StringView("enable"));
        // Tiny RDM leaves out what is off, and keeps the settings beside it.
        return enable.isUndefined() ? said(!m_object.contains(QLatin1StringView("addr"))) : answerOf(name, enable);
    }
    case QJsonValue::String:
        break;
    }
    const QString word = value.toString();
    if (word.trimmed().isEmpty())
        return Answer::Absent;
    if (const std::optional<bool> yes = truthOf(word))
        return said(*yes);
    addUnclear(name, word);
    return Answer::Unclear;
}

std::optional<int> ExportFields::number(Names names, int smallest, int largest)
{
    const QJsonValue found = value(names);
    if (!found.toArray().isEmpty() || !found.toObject().isEmpty()) {
        addUnclear(*names.begin(), found.isArray() ? QStringLiteral("[...]") : QStringLiteral("{...}"));
        return std::nullopt;
    }
    const QString word = found.isDouble() ? QString() : found.toString().trimmed();
    if (found.isUndefined() || (!found.isDouble() && word.isEmpty()))
        return std::nullopt;
    bool isNumber = found.isDouble();
    const double number = isNumber ? found.toDouble() : word.toDouble(&isNumber);
    if (isNumber && number >= smallest && number <= largest && std::floor(number) == number)
        return int(number);
    addUnclear(*names.begin(), found.isDouble() ? QString::number(number) : word);
    return std::nullopt;
}

void ExportFields::addUnclear(const char* name, const QString& word)
{
    m_unclear
        += QLatin1StringView(name) + QStringLiteral(": ") + displayText(word.simplified().toUtf8(), longestUnclearWord);
}

} // namespace lockscope
