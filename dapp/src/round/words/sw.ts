import type { RoundMessages } from './en.ts'

export const sw: RoundMessages = {
  'round.unnamed': 'Awamu ya uchangiaji',
  'round.pool': 'zinaongezwa kwa kile ambacho watu wanachangia',
  'round.how':
    'Kadiri watu wengi wanavyochangia mradi, ndivyo unavyopata zaidi kutoka hapa. Ukichangiwa na mtu mmoja tu, haupati chochote kutoka hapa.',
  'round.about': 'Kuhusu awamu hii',
  'round.applying': 'Miradi inaweza kuomba hadi {until}. Watu wanaweza kuchangia kuanzia {from}.',
  'round.waiting': 'Watu wanaweza kuchangia kuanzia {from}.',
  'round.contribution': 'Watu wanaweza kuchangia hadi {until}.',
  'round.review': 'Muda wa kuchangia umeisha. Miradi inakaguliwa hadi {until}.',
  'round.matching': 'Muda wa kuchangia umeisha. Sasa sehemu za miradi zinahesabiwa.',
  'round.payout': 'Sehemu za miradi ni za mwisho, na zinalipwa.',
  'round.lapsed':
    'Hakuna matokeo yaliyothibitishwa kwa wakati, kwa hiyo miradi haipati sehemu. Inapata tu michango ya watu. Pesa zilizobaki zinarudi zilikotoka.',
  'round.cancelled': 'Awamu hii ilifutwa. Pesa zote zinarudi zilikotoka.',

  'rules.title': 'Tarehe na kanuni',
  'rules.apply': 'Miradi inaomba hadi',
  'rules.give': 'Watu wanachangia',
  'rules.review': 'Miradi inakaguliwa hadi',
  'rules.payout': 'Yote yanalipwa kabla ya',
  'rules.cap': 'Sehemu kubwa zaidi ya mfuko kwa mradi mmoja',

  'projects.title': 'Miradi',
  'projects.none': 'Bado hakuna mradi unaoshiriki.',
  'project.unnamed': 'Mradi {number}',
  'project.read': 'Soma mpango wake',
  'project.given': 'Zilizochangwa na watu',
  'project.people': 'Watu waliochangia',
  'project.estimate': 'Zitakazoongezwa na mfuko, kama awamu ingeisha sasa',
  'project.matched': 'Zilizoongezwa na mfuko',
  'project.out': 'Mradi huu haushiriki tena. Pesa ambazo watu waliuchangia zinarudi kwao.',
  'project.held': 'Malipo kwa mradi huu yamesimamishwa hadi {until}.',
  'project.through-you': 'Kwa mchango wako, mfuko unaongeza {more} zaidi.',

  'apply.title': 'Omba kwa mradi',
  'apply.text':
    'Andika unachopanga, wapi, na kwa ajili ya nani. Mstari wa kwanza ni jina la mradi. Kila mtu anaweza kusoma maneno haya, milele. Akaunti unayotumia kutuma inapata pesa.',
  'apply.words': 'Mradi wako',
  'apply.nothing': 'Andika kitu kuhusu mradi wako. Hakuna kilichotumwa.',
  'apply.done': 'Ombi lako limefika. Wanaoendesha mzunguko wataamua.',

  'give.title': 'Changia',
  'give.amount': 'Mchango wako kwa “{project}”',
  'give.choose': 'Andika kiasi kwa mradi mmoja au zaidi. Malipo moja yanatosha kwa yote.',
  'give.token': 'Changia kwa',
  'give.text': 'Unachangia {amount}. Unaweza kukirudisha hadi {until}.',
  'give.nothing': 'Andika kiasi kwa angalau mradi mmoja.',
  'give.no-person':
    'Katika awamu hii kila mtu anahesabiwa mara moja, kwa hiyo lazima mtu athibitishe wewe ni nani. Akaunti hii haijathibitishwa. Hakuna kilichotumwa. Waulize wanaoendesha awamu.',
  'give.other-account':
    'Tayari unashiriki kwa akaunti nyingine: {account}. Hakuna kilichotumwa. Chagua akaunti hiyo kwenye pochi yako.',
  'give.paid-by-other':
    'Mtu mwingine alilipa mchango wako kwa mradi {number}, kwa hiyo huwezi kuongeza. Hakuna kilichotumwa. Kwanza rudisha mchango huo.',
  'give.done': '{amount} zako zimefika. Unaweza kuzirudisha hadi {until}.',

  'mine.title': 'Ulichochangia',
  'mine.none': 'Akaunti hii haijachangia chochote katika awamu hii.',
  'mine.back': 'Rudisha',
  'mine.back-text': 'Kila ulichochangia “{project}” kinarudi kwa aliyekilipa.',
  'mine.returned': 'Mchango wako kwa “{project}” umerudishwa.',

  'again.title': 'Imehesabiwa tena',
  'again.same':
    'Kivinjari chako kimehesabu tena jumla na sehemu zote kutokana na kile ambacho kila mtu alichangia. Blockchain inasema vivyo hivyo.',
  'again.differs':
    'Blockchain ina namba tofauti na zile zinazotokana na michango. Usitegemee ukurasa huu, na waambie wanaoendesha awamu.',

  'new.title': 'Fungua mzunguko wa ufadhili',
  'new.text': 'Watu wanachangia miradi, nawe unaongeza pesa. Hakuna anayeweza kubadilisha tarehe na kanuni baadaye.',
  'new.name': 'Jina la mzunguko',
  'new.from': 'Watu wanachangia kuanzia',
  'new.until': 'Watu wanachangia hadi',
  'new.cap': 'Kiasi kikubwa zaidi cha mfuko kwa mradi mmoja, kwa asilimia',
  'new.office': 'Akaunti inayokubali miradi na kuthibitisha wakazi; iache wazi kutumia yako',
  'new.dates': 'Tarehe hazina mpangilio huu, au ya kwanza imepita. Hakuna kilichotumwa.',
  'new.no-power':
    'Akaunti hii haiwezi kufungua mizunguko. Taasisi zinazoongoza huruhusu kwa uamuzi. Hakuna kilichotumwa.',
  'new.no-service': 'Wakazi hawawezi kuthibitishwa kwenye blockchain hii, kwa hiyo mizunguko haiwezi kufunguliwa hapa.',
  'new.wallet':
    'Pochi yako inaweza kuuliza mara mbili: ya kwanza kwa orodha ya wakazi waliothibitishwa, ambayo mizunguko yako ijayo pia itaitumia.',
  'new.done': 'Mzunguko umefunguliwa: nenda kwenye ukurasa wake',

  'run.title': 'Kwa wanaoendesha awamu',
  'run.by-rail': 'Wanachama wa rail “{rail}” wanakubali miradi na kuruhusu malipo, kwa mapendekezo.',
  'run.account': 'Ni {account} tu anayeweza kufanya hivi. Hakuna kilichotumwa. Chagua akaunti hiyo kwenye pochi yako.',
  'run.reason': 'Sababu yako. Blockchain inahifadhi alama yake tu: tunza maneno mwenyewe.',
  'run.fund': 'Ongeza pesa kwenye mfuko',
  'run.fund-text': 'Kiasi ambacho miradi haitapata kinarudi kwako.',
  'run.funded': '{amount} zimefika kwenye mfuko.',
  'run.found': 'Okoa pesa zilizopatikana',
  'run.found-text':
    'Mtu alituma pesa kwenye anwani ya mzunguko huu kwa uhamisho wa kawaida. Hadi miradi imalize kukaguliwa, zinaweza kuongezwa kwenye mfuko wa mzunguko. Baadaye zinaenda kwenye mfuko wa pamoja. Mtu yeyote anaweza kufanya hivi.',
  'run.found-done': 'Pesa zimefika.',
  'run.applications': 'Maombi',
  'run.accept': 'Kubali',
  'run.accept-text': 'Mradi unashiriki katika awamu, kwa hati ileile ambayo uliomba nayo.',
  'run.reject': 'Kataa',
  'run.reject-text': 'Mradi haushiriki. Unaweza kuomba tena.',
  'run.exclude': 'Ondoa',
  'run.exclude-text': 'Mradi haushiriki tena. Pesa ambazo watu waliuchangia zinarudi kwao. Hili haliwezi kutenguliwa.',
  'run.decided': 'Hili limeamuliwa.',
  'run.attest': 'Thibitisha mkazi',
  'run.attest-text':
    'Kisha mkazi anaweza kuchangia. Blockchain haipati jina wala namba: jina la siri linamwakilisha mtu. Pochi yako inaomba saini, kisha kutuma. Kwa wakazi wengi, fungua jedwali.',
  'run.resident': 'Akaunti ya mkazi',
  'run.person': 'Namba ya mkazi katika rejista yako',
  'run.bad-resident': 'Akaunti au namba haipo au haijakamilika. Hakuna kilichotumwa.',
  'run.attested': 'Mkazi amethibitishwa na anaweza kuchangia sasa.',
  'run.list': 'Au jedwali la wakazi wengi, lenye safu “account” na “person”',
  'run.list-read':
    'Wakazi katika jedwali hili: {count}. Pochi yako inauliza mara moja kwa kila wakazi 40 ambao bado hawajathibitishwa.',
  'run.all-attested': 'Wakazi wote katika jedwali hili wamethibitishwa tayari. Hakuna kilichotumwa.',
  'run.attested-all': 'Wakazi wamethibitishwa na wanaweza kuchangia sasa.',
  'run.push': 'Hesabu sehemu kwenye blockchain',
  'run.push-text':
    'Mtu yeyote anaweza kufanya hivi, na hakuna anayeweza kubadilisha matokeo. Kama kuna miradi mingi sana, ukurasa huu unaomba miamala zaidi ya mmoja.',
  'run.pushed': 'Imehesabiwa.',
  'posts.none':
    'Sehemu za awamu hii zinakokotolewa nje ya blockchain, kisha zinawekwa humo. Hakuna aliyefanya hivyo bado.',
  'posts.right': 'Sehemu zimewekwa, na kivinjari chako kimekokotoa zilezile. Zinaweza kupingwa hadi {time}.',
  'posts.wrong': 'Mtu ameweka sehemu zisizo sahihi. Ni lazima zipingwe kabla ya {time}, kwa amri hii:',
  'posts.post': 'Weka sehemu',
  'posts.post-text':
    'Kivinjari chako kimekokotoa sehemu. Pochi yako inaweka dhamana ya {bond}, ambayo unarudishiwa baadaye. Mtu akipinga sehemu, lazima ujibu kwa wakati, la sivyo {bond} zinapotea. Amri nexus fund watch inajibu kwa niaba yako: iache ikiendelea hadi sehemu ziwe za mwisho.',
  'posts.posted': 'Sehemu zimewekwa.',
  'posts.apply': 'Fanya sehemu kuwa za mwisho',
  'posts.apply-text':
    'Sehemu zilizowekwa zimesimama, na kivinjari chako kimekokotoa zilezile. Sasa miradi inaweza kulipwa. Mtu yeyote anaweza kufanya hivi.',
  'run.pay': 'Lipa “{project}”',
  'run.pay-text': 'Inautumia mradi kile unachoweza kupata sasa. Mtu yeyote anaweza kufanya hivi.',
  'run.paid': '{amount} zimefika kwa mradi.',
  'run.nothing-due': 'Hakuna kinachoweza kulipwa kwa mradi huu sasa. Hakuna kilichotumwa.',
  'run.release': 'Fungua sehemu inayofuata kwa “{project}”',
  'run.release-text': 'Mradi umefanya ulichoahidi kwa sehemu inayofuata. Baadaye, mtu yeyote anaweza kuutumia pesa.',
  'run.forfeit': 'Simamisha sehemu ya “{project}”',
  'run.forfeit-text':
    'Mradi haujafanya ulichoahidi. Unabaki na kilichofunguliwa, na sehemu iliyobaki inaenda kwenye mfuko wa pamoja. Hili haliwezi kutenduliwa.',
  'run.rest': 'Pata tena kilichobaki',
  'run.rest-text': 'Kwa waliolipa kwenye mfuko.',
  'run.no-rest': 'Hakuna kilichobaki kwa akaunti hii. Hakuna kilichotumwa.',
}
