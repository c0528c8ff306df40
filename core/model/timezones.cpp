// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/timezones.h"

#include <QHash>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

const QHash<QString, QString> &zoneAliases()
{
    // The links of the IANA time zone database (public domain) that its zone.tab does not list.
    // clang-format off
    static constexpr QLatin1StringView links{
        "Africa/Asmera=Africa/Nairobi Africa/Timbuktu=Africa/Abidjan "
        "America/Argentina/ComodRivadavia=America/Argentina/Catamarca America/Atka=America/Adak "
        "America/Buenos_Aires=America/Argentina/Buenos_Aires America/Catamarca=America/Argentina/Catamarca "
        "America/Coral_Harbour=America/Panama America/Cordoba=America/Argentina/Cordoba "
        "America/Ensenada=America/Tijuana America/Fort_Wayne=America/Indiana/Indianapolis "
        "America/Godthab=America/Nuuk America/Indianapolis=America/Indiana/Indianapolis "
        "America/Jujuy=America/Argentina/Jujuy America/Knox_IN=America/Indiana/Knox "
        "America/Louisville=America/Kentucky/Louisville America/Mendoza=America/Argentina/Mendoza "
        "America/Montreal=America/Toronto America/Nipigon=America/Toronto "
        "America/Pangnirtung=America/Iqaluit America/Porto_Acre=America/Rio_Branco "
        "America/Rainy_River=America/Winnipeg America/Rosario=America/Argentina/Cordoba "
        "America/Santa_Isabel=America/Tijuana America/Shiprock=America/Denver "
        "America/Thunder_Bay=America/Toronto America/Virgin=America/Puerto_Rico "
        "America/Yellowknife=America/Edmonton Antarctica/South_Pole=Pacific/Auckland "
        "Asia/Ashkhabad=Asia/Ashgabat Asia/Calcutta=Asia/Kolkata Asia/Choibalsan=Asia/Ulaanbaatar "
        "Asia/Chongqing=Asia/Shanghai Asia/Chungking=Asia/Shanghai Asia/Dacca=Asia/Dhaka "
        "Asia/Harbin=Asia/Shanghai Asia/Istanbul=Europe/Istanbul Asia/Kashgar=Asia/Urumqi "
        "Asia/Katmandu=Asia/Kathmandu Asia/Macao=Asia/Macau Asia/Rangoon=Asia/Yangon "
        "Asia/Saigon=Asia/Ho_Chi_Minh Asia/Tel_Aviv=Asia/Jerusalem Asia/Thimbu=Asia/Thimphu "
        "Asia/Ujung_Pandang=Asia/Makassar Asia/Ulan_Bator=Asia/Ulaanbaatar Atlantic/Faeroe=Atlantic/Faroe "
        "Atlantic/Jan_Mayen=Europe/Berlin Australia/ACT=Australia/Sydney "
        "Australia/Canberra=Australia/Sydney Australia/Currie=Australia/Hobart "
        "Australia/LHI=Australia/Lord_Howe Australia/NSW=Australia/Sydney Australia/North=Australia/Darwin "
        "Australia/Queensland=Australia/Brisbane Australia/South=Australia/Adelaide "
        "Australia/Tasmania=Australia/Hobart Australia/Victoria=Australia/Melbourne "
        "Australia/West=Australia/Perth Australia/Yancowinna=Australia/Broken_Hill "
        "Brazil/Acre=America/Rio_Branco Brazil/DeNoronha=America/Noronha Brazil/East=America/Sao_Paulo "
        "Brazil/West=America/Manaus Canada/Atlantic=America/Halifax Canada/Central=America/Winnipeg "
        "Canada/Eastern=America/Toronto Canada/Mountain=America/Edmonton "
        "Canada/Newfoundland=America/St_Johns Canada/Pacific=America/Vancouver "
        "Canada/Saskatchewan=America/Regina Canada/Yukon=America/Whitehorse "
        "Chile/Continental=America/Santiago Chile/EasterIsland=Pacific/Easter Cuba=America/Havana "
        "Egypt=Africa/Cairo Eire=Europe/Dublin Etc/GMT+0=Etc/GMT Etc/GMT-0=Etc/GMT Etc/GMT0=Etc/GMT "
        "Etc/Greenwich=Etc/GMT Etc/UCT=Etc/UTC Etc/Universal=Etc/UTC Etc/Zulu=Etc/UTC "
        "Europe/Belfast=Europe/London Europe/Kiev=Europe/Kyiv Europe/Nicosia=Asia/Nicosia "
        "Europe/Tiraspol=Europe/Chisinau Europe/Uzhgorod=Europe/Kyiv Europe/Zaporozhye=Europe/Kyiv "
        "GB=Europe/London GB-Eire=Europe/London GMT=Etc/GMT GMT+0=Etc/GMT GMT-0=Etc/GMT GMT0=Etc/GMT "
        "Greenwich=Etc/GMT Hongkong=Asia/Hong_Kong Iceland=Africa/Abidjan Iran=Asia/Tehran "
        "Israel=Asia/Jerusalem Jamaica=America/Jamaica Japan=Asia/Tokyo Kwajalein=Pacific/Kwajalein "
        "Libya=Africa/Tripoli Mexico/BajaNorte=America/Tijuana Mexico/BajaSur=America/Mazatlan "
        "Mexico/General=America/Mexico_City NZ=Pacific/Auckland NZ-CHAT=Pacific/Chatham "
        "Navajo=America/Denver PRC=Asia/Shanghai Pacific/Enderbury=Pacific/Kanton "
        "Pacific/Johnston=Pacific/Honolulu Pacific/Ponape=Pacific/Guadalcanal "
        "Pacific/Samoa=Pacific/Pago_Pago Pacific/Truk=Pacific/Port_Moresby Pacific/Yap=Pacific/Port_Moresby "
        "Poland=Europe/Warsaw Portugal=Europe/Lisbon ROC=Asia/Taipei ROK=Asia/Seoul "
        "Singapore=Asia/Singapore Turkey=Europe/Istanbul UCT=Etc/UTC US/Alaska=America/Anchorage "
        "US/Aleutian=America/Adak US/Arizona=America/Phoenix US/Central=America/Chicago "
        "US/East-Indiana=America/Indiana/Indianapolis US/Eastern=America/New_York "
        "US/Hawaii=Pacific/Honolulu US/Indiana-Starke=America/Indiana/Knox US/Michigan=America/Detroit "
        "US/Mountain=America/Denver US/Pacific=America/Los_Angeles US/Samoa=Pacific/Pago_Pago "
        "Universal=Etc/UTC W-SU=Europe/Moscow Zulu=Etc/UTC "};
    // clang-format on
    static const QHash<QString, QString> aliases = [] {
        QHash<QString, QString> all;
        for (const QString &link : QString(links).split(u' ', Qt::SkipEmptyParts))
            all.insert(link.section(u'=', 0, 0), link.section(u'=', 1));
        return all;
    }();
    return aliases;
}

} // namespace

QString primaryZoneName(const QString &name)
{
    return zoneAliases().value(name, name);
}

bool isKnownTimeZone(const QString &name)
{
    return name == "UTC"_L1 || zoneAliases().contains(name) || !zoneAliases().key(name).isEmpty() ||
           !QTimeZone::ianaIdToWindowsId(name.toUtf8()).isEmpty();
}

bool isPossibleTimeZone(const QString &name)
{
    static const QRegularExpression form(
        uR"(\A(Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific))"
        uR"((/[A-Z][-+\w]{1,13}){1,2}\z)"_s);
    return form.match(name).hasMatch();
}

QTimeZone timeZoneOf(const QString &name)
{
    return name == "UTC"_L1 ? QTimeZone(QTimeZone::UTC) : QTimeZone(primaryZoneName(name).toUtf8());
}

} // namespace csis::model
