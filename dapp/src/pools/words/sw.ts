import type { PoolsMessages } from './en.ts'

export const sw: PoolsMessages = {
  'pools.title': 'Weka pesa kwenye mfuko',
  'pools.intro':
    'Mfuko huwalipa watu ambao bima yao inalipa. Unapata sehemu ya bei ya bima. Bima nyingi zikilipa, unapoteza sehemu ya pesa zako, au zote.',
  'pools.none': 'Hakuna mfuko unaopokea pesa sasa.',
  'pools.takes': 'unapokea pesa hadi {day}',
  'pools.sells': 'unauza bima hadi {day}',
  'pools.ended': 'uliisha {day}',
  'pools.earlier': 'Mifuko ya zamani',

  'pool.in': 'ziliwekwa kwenye mfuko huu. Unawalipa watu ambao bima yao inalipa.',
  'pool.early': 'Mtu yeyote anaweza kuweka pesa hadi {start}. Kisha mfuko huu unauza bima hadi {end}.',
  'pool.selling': 'Mfuko huu unauza bima hadi {end}. Kisha walioweka pesa wanazipokea hapa.',
  'pool.over': 'Mfuko huu uliisha {end}. Walioweka pesa wanazipokea hapa.',
  'pool.more': 'Zilizobaki zinapatikana bima za mwisho zinapoisha.',
  'pool.depositors': 'Kwa walioweka pesa',
  'pool.manager': 'Ulifunguliwa kwa ajili ya',
  'pool.stranger':
    'Mtu yeyote anaweza kufungua mfuko, na ukurasa huu haujui nani alifungua huu. Soma bima zake na bei kabla ya kuweka pesa.',
  'pool.token': 'Ukurasa huu haujui tokeni ya mfuko huu. Jina lake linaweza kuwa la uongo: {token}',
  'pool.endorsed': 'Wanachama wa rail “{rail}” wanapendekeza mfuko huu.',
  'pool.covers': 'Unachokatia bima',
  'pool.stays': 'Pesa zako zinabaki kwenye mfuko hadi {end}. Huwezi kuzitoa kabla, wala kubadilisha uamuzi.',
  'pool.bond-limit-zero':
    'Mfuko huu unaweza kuuza bima tu waendeshaji wakiwa na dhamana, na sasa hawana. Hadi wawe nayo, pesa zako hazipati faida.',
  'pool.no-senior':
    'Bado hakuna pesa za junior za kutosha kwa pesa nyingi hivi za senior. Weka {most} au pungufu, au chagua junior.',

  'cover.time': 'Inahusu {period}. {trigger}',
  'cover.costs': 'bei ni {price} ya kiasi kilichokatiwa bima',
  'cover.from': 'inauzwa kuanzia {day}',
  'cover.sale': 'Inauzwa kuanzia {day}.',
  'cover.until': 'inauzwa hadi {day}',
  'cover.sold-out': 'imeisha',
  'cover.paid': 'ya kiasi kilichokatiwa bima imelipwa. Wenye bima hii wanaipokea hapa.',
  'cover.paid-so-far': 'ya kiasi kilichokatiwa bima imelipwa hadi sasa. Kipimo cha baadaye kinaweza kuongeza.',
  'cover.nothing': 'Matokeo hayalipi chochote. Bima hii imefungwa.',
  'cover.refunded': 'Hakuna aliyepima kwa wakati. Wenye bima hii wanarudishiwa bei yake hapa.',
  'cover.pool': 'Mfuko unaoidhamini',
  'plan.bonds':
    'Kipimo kimoja cha uongo kinaweza kufanya mipango yote kwa pamoja ilipe {most}. Waendeshaji wanaokitia sahihi wangepoteza {bonds}.',

  'pool.no-seller':
    'Akaunti ambayo mfuko huu unaitaja kama muuzaji haijakubali. Kwa hiyo mfuko hauna muuzaji wala dhamana.',
  'pool.disputes':
    'Mfuko huu hulipa hata kipimo kikiwa kinapingwa. Kikithibitika kuwa cha uongo, watu wanabaki na pesa hizo, na aliyeweka pesa anaweza kuzipoteza.',
  'shares.title': 'Nani mwingine anapata sehemu ya bei',
  'shares.commission': 'Kamisheni',
  'shares.operators': 'Waendeshaji',
  'shares.rail': 'Rail',
  'shares.author': 'Mwandishi wa modeli',
  'sale.no-consent': 'Haiuzwi: muuzaji hajakubali mfuko huu.',
  'sale.delisted': 'Haiuzwi: aina hii ya bima imeondolewa.',
  'sale.no-committee': 'Haiuzwi: hakuna waendeshaji wa kuipima sasa.',
  'sale.no-seller': 'Haiuzwi: mfadhili wake hajataja muuzaji.',
  'basket.title': 'Bima yenye sehemu kadhaa',
  'basket.sum': 'Inalipa jumla ya sehemu zake, isiyozidi {most} ya kiasi kilichokatiwa bima.',
  'basket.largest':
    'Sehemu inayolipa zaidi pekee ndiyo inahesabiwa. Malipo hayazidi {most} ya kiasi kilichokatiwa bima.',
  'basket.smallest':
    'Sehemu inayolipa kidogo zaidi pekee ndiyo inahesabiwa. Malipo hayazidi {most} ya kiasi kilichokatiwa bima.',
  'basket.part': 'Sehemu ya {number}: malipo yake kamili ni {share} ya kiasi kilichokatiwa bima.',
  'basket.refund': 'Baadhi ya sehemu hazikupimwa kwa wakati. Fungu lao la bei linarudishwa.',
  'document.title': 'Jinsi ofa inavyojieleza',
  'document.claims':
    'Aliyefungua mfuko ndiye aliyeandika haya. Tarehe, vikomo na kanuni zake za malipo zinalingana na bima. Hakuna aliyehakiki maneno mengine.',
  'document.name': 'Jina',
  'document.place': 'Mahali',
  'document.source': 'Inapimwa na',
  'document.seller': 'Muuzaji',
  'document.past':
    'Kuanzia {first} hadi {last} ingelipa katika miaka {paid} kati ya {years}: wastani wa {loss} ya kiasi kilichokatiwa bima kwa mwaka.',
  'document.adjusted': 'Miaka hii ilirekebishwa kwa mabadiliko ya tabianchi.',
  'document.rehearsed.service':
    'Muuzaji anasema ilijaribiwa: upimaji ulifanya kazi kuanzia {first} hadi {last}, kwa data kutoka kwenye chanzo.',
  'document.rehearsed.file':
    'Muuzaji anasema ilijaribiwa: upimaji ulifanya kazi kuanzia {first} hadi {last}, kwa faili la muuzaji mwenyewe.',
  'document.notRehearsed': 'Haijajaribiwa: muuzaji hajaonyesha kwa data za zamani kwamba bima hii inaweza kupimwa.',
  'document.wording': 'Maelezo kamili',
  'document.none': 'Ofa hii haina maelezo yake.',
  'document.missing': 'Maelezo ya ofa hii hayapo au hayasomeki. Masharti ya ukurasa huu pekee ndiyo yanahesabiwa.',
  'document.contradicts':
    'Tahadhari: maelezo ya ofa hii yanapingana na masharti yake, kwa hiyo hayaonyeshwi. Masharti ya ukurasa huu pekee ndiyo yanahesabiwa.',

  'buy.subsidy':
    'Mfadhili analipa {share} ya bei. Kwa hiyo akaunti hii pekee inaweza kununua bima, kwa ajili ya walengwa: {seller}',
  'buy.title': 'Nunua bima hii',
  'buy.sum': 'Kiasi cha bima',
  'buy.price': 'Unalipa {price}. Bima inalipa {most} au pungufu.',
  'buy.cancel': 'Hadi {day} unaweza kufuta na kurudishiwa {part} ya bei.',
  'buy.no-cancel': 'Huwezi kuifuta.',
  'buy.bond': 'Anayeuza bima hii ameweka dhamana ya {bond}. Ukilalamika na ukashinda, unalipwa kwanza kutoka hapo.',
  'buy.bond-stays': 'Dhamana inabaki hadi {day}. Lalamika kabla ya siku hiyo.',
  'buy.bond-ends':
    'Lakini muuzaji anaweza kuchukua dhamana yake kuanzia {day}. Huenda isiwepo utakapohitaji kulalamika.',
  'buy.no-bond': 'Anayeuza bima hii hana dhamana. Ukilalamika na ukashinda, ni mfuko wa pamoja tu unaoweza kukulipa.',
  'buy.for-others': 'Mnunulie mtu mwingine',
  'buy.account': 'Akaunti inayopokea malipo',
  'buy.no-account': 'Hii si akaunti. Inaanza na 0x na ina tarakimu na herufi 40 zaidi, kutoka a hadi f.',
  'buy.manager': 'Ni akaunti iliyofungua mfuko huu tu inayonunua bima zake, kwa ajili ya watu wake: {manager}',
  'buy.left': 'Kiasi kinachoweza bado kukatiwa bima hapa ni {left} tu.',
  'buy.send': 'Mtumie ukurasa huu anayelipa',

  'mine.title': 'Sehemu yako ya bima hii',
  'mine.none': 'Akaunti hii haina kitu hapa.',
  'mine.insured': 'Una bima ya {amount}.',
  'mine.senior': 'Pesa za senior ulizoweka: {amount}',
  'mine.junior': 'Pesa za junior ulizoweka: {amount}',
  'mine.cancel': 'Unarudishiwa {refund}, na bima inaisha.',
}
