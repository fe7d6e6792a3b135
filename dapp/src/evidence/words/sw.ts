import type { EvidenceMessages } from './en.ts'

export const sw: EvidenceMessages = {
  'state.open': 'Mtu yeyote anaweza kupinga kipimo hiki hadi {time}. Baada ya hapo ni cha mwisho.',
  'state.disputed': 'Mtu anapinga kipimo hiki. Malipo yasiyolindwa na dhamana za waendeshaji yanasubiri hadi {time}.',
  'state.final': 'Ni cha mwisho tangu {time}: hakuna anayeweza kukibadilisha tena.',
  'state.upheld': 'Kilipingwa, kisha kikathibitishwa. Ni cha mwisho tangu {time}.',
  'state.void':
    'Kipimo hiki ni batili: kilipingwa na kikaonekana si sahihi. Hakuna kinacholipwa kamwe kwa kukitegemea.',
  provisional: 'Chanzo bado kinaweza kusahihisha data yake.',

  'fact.method': 'Mbinu',
  'fact.uncertainty': 'Kiwango cha mashaka',
  'fact.no-uncertainty': 'hakikutajwa',
  'fact.quality': 'Ubora',
  'eql.0': 'ngazi ya 0 kati ya 4: haijulikani data imetoka wapi',
  'eql.1': 'ngazi ya 1 kati ya 4: chanzo cha data kinajulikana',
  'eql.2': 'ngazi ya 2 kati ya 4: mbinu iliyothibitishwa, pamoja na kiwango chake cha mashaka',
  'eql.3': 'ngazi ya 3 kati ya 4: waendeshaji kadhaa walikikokotoa kwa data yao wenyewe',
  'eql.4': 'ngazi ya 4 kati ya 4: pia kutoka vyanzo kadhaa na vifaa vinavyotia saini',

  'check.title': 'Hakikisha mwenyewe',
  'check.intro': 'Kivinjari chako kinahakikisha sasa. Hakihitaji kuamini tovuti hii wala mwendeshaji yeyote.',
  'compute.title': 'Matokeo',
  'compute.same': 'Kivinjari chako kilitumia mbinu kwenye data. Nacho pia kimepata {value}.',
  'compute.differs': 'Kivinjari chako kilitumia mbinu kwenye data. Kimepata {value}, si {signed}.',
  'compute.no-data': 'Bila data hakuna cha kukokotoa.',
  'compute.other-code': 'Ukurasa huu hauna toleo la mbinu lililotumika. Amri hii inalo:',
  'compute.series': 'Mbinu inachotoa katika kipindi: kutoka {least} hadi {most}.',
  'compute.left-out':
    'Vituo ambavyo vipimo vyake havikuhesabiwa siku fulani, kwa sababu vilitofautiana na vingine au vilijipinga:',
  'signed.title': 'Nani alitia saini',
  'signed.text': 'Waendeshaji {signed} kati ya {operators}.',
  'signed.each': 'Kila mmoja alipata data mwenyewe na kukokotoa matokeo yale yale.',
  'signed.operators': 'Waendeshaji wote, na walichofanya hadi sasa',

  'changes.title': 'Mapingamizi na masahihisho',
  'changes.none': 'Hakuna aliyepinga kipimo hiki, na hakuna matokeo mengine ya kipindi hicho.',
  'dispute.disputed': 'Mtu alikipinga',
  'dispute.extended': 'Kuna muda zaidi wa kuamua',
  'dispute.upheld': 'Kilithibitishwa',
  'dispute.voided': 'Kilionekana si sahihi',
  'object.title': 'Pinga kipimo hiki',
  'object.text':
    'Malipo yasiyolindwa na dhamana za waendeshaji yanasubiri hadi wanaoamua wajibu, au hadi muda wao uishe.',
  'object.cost': 'Unalipa dhamana ya {amount}. Unarudishiwa kipimo kikionekana si sahihi. Vinginevyo unaipoteza.',
  'object.reason': 'Kwa nini si sahihi?',
  'object.no-reason': 'Andika kwa nini si sahihi.',
  'object.done': 'Umekipinga. Watumie wanaoamua sababu yako, neno kwa neno: mnyororo una alama yake tu.',
  'object.copy': 'Nakili sababu',
  'revision.newer': 'Kuna matokeo mapya zaidi ya kipindi hicho: {value}',
  'revision.older': 'Matokeo haya yanachukua nafasi ya mengine ya zamani: {value}',
}
