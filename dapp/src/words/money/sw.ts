import type { MoneyMessages } from './en.ts'

export const sw: MoneyMessages = {
  'send.with': 'Endelea kwa {wallet}',
  'send.no-wallet':
    'Kivinjari hiki hakina pochi. Fungua ukurasa huu katika kivinjari cha programu ya pochi, au umtumie mtu aliye na pochi.',
  'send.look': 'Angalia pochi yako: inakuomba uthibitishe.',
  'send.step': 'Hatua {step} kati ya {steps}. Angalia pochi yako: inakuomba uthibitishe.',
  'send.sent': 'Imetumwa. Inasubiri blockchain. Unaweza kufunga ukurasa huu na kurudi baadaye.',
  'send.stay': 'Imetumwa. Inasubiri blockchain. Baki kwenye ukurasa huu: kuna hatua nyingine.',
  'send.explorer': 'Ona muamala',
  'send.nothing-happens': 'Hakuna kinachotokea?',
  'send.unknown':
    'Ukurasa huu haujui kama pochi yako ilituma. Angalia orodha ya miamala kwenye pochi yako. Anza upya ikiwa tu haikutumwa, au ilighairiwa.',
  'send.start-again': 'Haikutumwa: anza upya',
  'send.more': 'Rudi',
  'send.refused': 'Ulikataa kwenye pochi yako, kwa hiyo haikutumwa.',
  'send.no-ether':
    'Akaunti hii haina pesa za kutosha kwa ada ya mtandao, kwa hiyo haikutumwa. Chagua akaunti nyingine kwenye pochi yako.',
  'send.not-accepted': 'Blockchain haikubali hili sasa, kwa hiyo haikutumwa.',
  'send.failed': 'Blockchain ilikataa baada ya kutumwa. Ada ya mtandao tu ndiyo iliyolipwa.',
  'send.go-on': 'Endelea',
  'send.speed-up':
    'Mtandao umeipokea. Ikichukua muda mrefu, iharakishe au ifute kwenye pochi yako: ukurasa huu utaona.',
  'send.replaced':
    'Ulifuta hii kwenye pochi yako, au ulituma kitu kingine badala yake. Ada ya mtandao tu ndiyo iliyolipwa.',
  'send.broken': 'Haikufanikiwa: {message}',

  'offers.intro':
    'Kampuni ya bima inakutumia ofa kwa kiungo au faili. Fungua kiungo, au chagua faili hapa. Inabaki kwenye kifaa chako.',
  'offers.file': 'Ofa ya kampuni ya bima',
  'offers.none': 'Hakuna bima inayouzwa sasa.',
  'offers.buy-by': 'hadi {day}',
  'offers.price': 'bei yake ni {price}, inauzwa hadi {day}',
  'offers.missing': 'Ofa ambazo haziwezi kuonyeshwa sasa: {missing}.',
  'offer.most': 'ndicho kiasi cha juu ambacho bima hii inalipa',
  'offer.price': 'Bei',
  'offer.you-pay': 'Unalipa',
  'offer.holder': 'Malipo yanakwenda kwa',
  'offer.buy-by': 'Inauzwa hadi',
  'offer.cancel': 'Kughairi',
  'offer.cancel-text':
    'Hadi {until}, akaunti inayopokea malipo inaweza kughairi na kurudishiwa {part}. Baadaye inarudishiwa kidogo zaidi kila siku, na haipati chochote kuanzia {end}.',
  'offer.no-cancel': 'Haiwezekani.',
  'offer.ask': 'Kampuni ya bima ndiyo inayopanga bei. Omba ofa, na utaje masharti haya:',
  'offer.not-for-sale': 'Haiuzwi',
  'offer.withdrawn': 'Kampuni ya bima haiuzi tena hii, au bado haijaichapisha. Iulize.',
  'offer.bad': 'Ofa hii haisomeki, au ilibadilishwa baada ya kampuni ya bima kuisaini. Usilipe. Omba mpya.',
  'offer.elsewhere':
    'Ofa hii ni ya blockchain nyingine au mikataba mingine, si ya ukurasa huu. Uliza kampuni ya bima ukurasa sahihi.',
  'offer.unknown-pool': 'Pesa zingekwenda kwa mfuko ambao haujaidhinishwa hapa. Usilipe.',
  'offer.expired': 'Ofa hii iliisha tarehe {day}. Omba mpya kutoka kwa kampuni ya bima.',
  'buy.text':
    'Unalipa {price}, na ada ndogo ya mtandao ambayo pochi yako inaonyesha. Pochi inaweza kuuliza mara mbili: kwanza kuruhusu mfuko kuchukua bei hii tu, kisha kununua.',
  'buy.for-other': 'Wewe unalipa, na mtu mwingine anapokea malipo: {holder}. Pesa hizi hazirudi kwako.',
  'buy.no-wallet':
    'Kivinjari hiki hakina pochi. Mtu yeyote aliye nayo anaweza kulipia bima hii: mtumie ukurasa huu. Malipo bado yanakwenda kwa akaunti iliyo juu.',
  'buy.too-little': 'Akaunti hii ina {balance}, na bei ni {price}. Hakuna kilichotumwa.',
  'buy.no-capital': 'Mfuko hauna pesa huru za kutosha kwa bima hii sasa. Hakuna kilicholipwa.',
  'buy.not-now': 'Mfuko hauuzi bima hii sasa. Hakuna kilicholipwa. Omba ofa mpya kutoka kwa kampuni ya bima.',
  'buy.done': 'Umelipa {price}, na bima imenunuliwa.',
  'buy.bought': 'Bima hii imenunuliwa.',
  'buy.see': 'Ona bima',

  'cancel.title': 'Futa bima hii',
  'cancel.text':
    'Unarudishiwa {refund}, na bima inaisha. Kadiri unavyochelewa kufuta, ndivyo unavyopata kidogo. Unalipa ada ya mtandao tu.',
  'cancel.not-yours':
    'Ni akaunti inayopokea malipo tu inayoweza kufuta. Hakuna kilichotumwa. Chagua akaunti hiyo kwenye pochi yako.',
  'cancel.done': 'Bima imefutwa. {refund} zimefika kwenye akaunti yako.',

  'claim.intro':
    'Baadhi ya bima ni za orodha ya kaya, na kila kaya inapata sehemu yake ya malipo. Chagua orodha hapa, au faili ambayo ushirika wako ulikupa. Inabaki kwenye kifaa chako.',
  'claim.no-wallet-needed':
    'Kaya haihitaji pochi na hailipi chochote. Mtu yeyote aliye na pochi anaweza kuitumia pesa: jirani, ushirika, kampuni ya bima. Pesa zinaweza kwenda kwa akaunti ya kaya tu.',
  'claim.file': 'Faili ya orodha au ya sehemu',
  'claim.bad': 'Faili hii haina orodha wala sehemu, au ilibadilishwa. Iombe tena.',
  'claim.account': 'Akaunti ya kaya moja',
  'claim.not-in-list': 'Akaunti hii haimo kwenye orodha. Hakikisha imekamilika.',
  'claim.all': 'Kaya zote za orodha hii: {households}',
  'claim.waits': 'zinasubiri kaya hii. Bado hazijatumwa.',
  'claim.paid': 'zilitumwa kwa kaya hii',
  'claim.nothing': 'Bado hakuna kitu',
  'claim.not-yet': 'Bima bado haijalipa chochote kwa orodha hii.',
  'claim.over': 'Muda wa kupokea umeisha. Kilichobaki kilikwenda kwa mfuko wa pamoja.',
  'claim.to': 'Akaunti',
  'claim.until': 'Pokea kabla ya',
  'claim.how': 'Omba utumiwe',
  'claim.cost':
    'Anayetuma analipa ada ya mtandao tu, ambayo pochi inaonyesha. Pochi inaweza kuuliza zaidi ya mara moja.',
  'claim.all-paid': 'Kila kitu kimeshatumwa.',
  'claim.done': 'Zimefika: {amount}. Kaya: {households}.',

  'beyond-bonds':
    'Bima za {covers} zinategemea waendeshaji wanaopima, nao wangepoteza dhamana za {bonds} kwa matokeo ya uongo. Kwa hiyo dhamana zao pekee hazikulindi: lazima mtu atambue matokeo ya uongo na ayapinge kwa wakati.',
  'pool.link': 'Mfuko “{pool}”',
  'pool.capital': 'ziko kwenye mfuko “{pool}”',
  'pool.senior': 'Senior: hubeba hasara mwisho',
  'pool.junior': 'Junior: hubeba hasara kwanza',
  'pool.locked': 'Zimetengwa kwa bima zilizouzwa',
  'pool.free': 'Huru kwa bima mpya',
  'pool.leaving': 'Zimeombwa, bado hazijalipwa',
  'pool.open': 'Msimu {season} unaanza tarehe {day}. Hadi wakati huo, mtu yeyote anaweza kuweka au kutoa pesa.',
  'pool.running': 'Msimu {season} unaendelea hadi {day}.',
  'pool.waiting': 'Msimu {season} uliisha tarehe {day}. Malipo ya mwisho yanakamilishwa.',
  'pool.give': 'Weka pesa',
  'pool.closed':
    'Msimu umeanza, kwa hiyo mfuko haupokei pesa sasa. Utapokea tena msimu huu ukishalipwa: tarehe {day} au baadaye.',
  'pool.risk':
    'Unapata sehemu ya pesa ambazo watu wanalipia bima zao. Bima zikilipa, unaweza kupoteza sehemu ya pesa zako, au zote.',
  'pool.until-season': 'Unaweza kuzitoa mara moja hadi {start}. Baadaye zinabaki hadi {end} au zaidi.',
  'pool.until-notice': 'Ili kuzipata tena, unaziomba. Inachukua {notice}, au zaidi wakati bima zinazihitaji.',
  'pool.layer': 'Hatari',
  'pool.choose-senior': 'Senior: hubeba hasara mwisho na hupata kidogo zaidi',
  'pool.choose-junior': 'Junior: hubeba hasara kwanza na hupata zaidi',
  'pool.amount': 'Kiasi',
  'amount.unreadable': 'Hiki hakisomeki kama kiasi. Andika hivi: {example}',
  'amount.too-much': '{most} au pungufu.',
  'pool.no-amount': 'Andika kiasi kilicho zaidi ya 0.',
  'pool.too-little': 'Akaunti hii ina {balance} tu. Hakuna kilichotumwa.',
  'pool.give-text':
    'Unaweka {amount}, na unalipa ada ndogo ya mtandao ambayo pochi yako inaonyesha. Pochi inaweza kuuliza mara mbili: kwanza kuruhusu mfuko kuchukua kiasi hiki tu, kisha kukiweka.',
  'pool.given': '{amount} zako zimefika kwenye mfuko.',
  'pool.mine': 'Pesa zako kwenye mfuko huu',
  'pool.no-wallet': 'Ili kuona kilicho chako, fungua ukurasa huu katika kivinjari chenye pochi.',
  'pool.show-mine': 'Zione kwa {wallet}',
  'pool.nothing': 'Akaunti hii haina cha kupokea kwenye mfuko huu.',
  'pool.has': 'Una {amount}',
  'pool.has-senior': 'Senior: una {amount}',
  'pool.has-junior': 'Junior: una {amount}',
  'pool.back': 'Kiasi cha kutoa. Acha wazi ili kutoa zote.',
  'pool.back-now': 'Pesa zinafika mara moja. Unalipa ada ya mtandao tu. Pochi yako inauliza mara mbili.',
  'pool.back-later':
    'Unaziomba sasa, na hili haliwezi kutenguliwa. Unaweza kuzipokea tarehe {day} au baadaye. Hadi wakati huo bado zinaweza kupata faida au hasara. Unalipa ada ya mtandao tu.',
  'pool.not-so-much': 'Akaunti hii ina kidogo kuliko hicho kwenye mfuko. Hakuna kilichotumwa.',
  'pool.asked': 'Umeziomba. Unaweza kuzipokea hapa tarehe {day} au baadaye.',
  'pool.is-leaving': '{amount} zimeombwa. Unaweza kuzipokea tarehe {day} au baadaye.',
  'pool.collect-text': '{amount} ziko tayari. Zipokee: unalipa ada ya mtandao tu.',
  'pool.collected': '{amount} zimefika kwenye akaunti yako.',
  'pool.end': 'Maliza msimu huu',
  'pool.end-text':
    'Msimu umekwisha. Mtu akiumaliza hapa, watu wanaweza kutoa pesa zao, na msimu unaofuata unafunguliwa. Mtu yeyote anaweza kufanya hivi. Unalipa ada ya mtandao tu.',
  'pool.ended': 'Msimu umemalizwa, na unaofuata umefunguliwa.',
}
