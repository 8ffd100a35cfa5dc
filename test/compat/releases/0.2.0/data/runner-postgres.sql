--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: hostless_journal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_journal (
    cluster text NOT NULL,
    shard_group text NOT NULL,
    room text NOT NULL,
    epoch bigint NOT NULL,
    seq bigint NOT NULL,
    is_snapshot boolean NOT NULL,
    shard integer NOT NULL,
    bytes bytea NOT NULL,
    written timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: hostless_registry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_registry (
    cluster text NOT NULL,
    version bigint NOT NULL,
    registry jsonb NOT NULL
);


--
-- Data for Name: hostless_journal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 62, true, 54, '\x008ca4726f6f6da46d61696ea37365713ea5636c6f636b3ba5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a373657101a5636c6f636b00a473656564ce4f778d1da76f7074696f6e73c0a5656e646564c2a86e6578745365617403a573656174739287a47365617401a9746f6b656e48617368d94063313964316561346533656136343131653065366334396533323939353964383065313935646638616462313439313130616633646234383738663431613839a770726f66696c6583a46e616d65a3416461a5636f6c6f72a723336639626463a3626f74c3a46e6f6465d92435393631636638612d343963632d343566362d623861612d643835343735643130383136a96177617953696e6365c0a96c617374496e70757402a9696e70757448617368ce3071175f87a47365617402a9746f6b656e48617368d94065303237663834323639383462353531303462366563343131643235666331396630353036343038336164303762373065393736386663353936633230326130a770726f66696c6583a46e616d65a2426fa5636f6c6f72a723336661333562a3626f74c3a46e6f6465d92435393631636638612d343963632d343566362d623861612d643835343735643130383136a96177617953696e6365c0a96c617374496e70757401a9696e70757448617368cebc22fb5ba56d61746368c0a467616d6588a7706c617965727382a13184a178cb4063e48000000000a179cb404b120000000000a2647801a2647900a13284a178cb4078d80000000000a179cd0154a26478ffa2647900ab67617468657261626c65739382a178ccd9a1793c82a178cc8ba179cd015982a1780ca179ccd9aa73636f7265626f61726482a13184a573636f726500a468656c6400a6726f756e647300a867616d6573576f6e00a13284a573636f726500a468656c6400a6726f756e647300a867616d6573576f6e00a563726f776ec0a5706861736581a46e616d65a7706c6179696e67a5726f756e6401a672616e646f6d94cea5c2fbfbced92a8a1dce31eb878c13a57469636b7300', '2026-12-25 20:42:18.355679+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 69, false, 54, '\x260e788200', '2026-12-25 20:42:18.490202+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 82, false, 54, '\x267e901207', '2026-12-25 20:42:18.67633+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 89, false, 54, '\x264e790160141b', '2026-12-25 20:42:18.791371+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 95, false, 54, '\x26be590b003101', '2026-12-25 20:42:18.910218+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 103, false, 54, '\x261e129004', '2026-12-25 20:42:19.033781+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 111, false, 54, '\x269e129004', '2026-12-25 20:42:19.160398+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 118, false, 54, '\x261e7b8200', '2026-12-25 20:42:19.269803+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 125, false, 54, '\x268e7b8200', '2026-12-25 20:42:19.396595+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 133, false, 54, '\x26fe139004', '2026-12-25 20:42:19.541867+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 141, false, 54, '\x26c4818024', '2026-12-25 20:42:19.666194+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 148, false, 54, '\x26c4c31304', '2026-12-25 20:42:19.779941+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 155, false, 54, '\x2684c51304', '2026-12-25 20:42:19.892338+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 162, false, 54, '\x2644c71304', '2026-12-25 20:42:20.008528+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 169, false, 54, '\x2604c90b04a2380840', '2026-12-25 20:42:20.126471+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 176, false, 54, '\x26c4ca1304', '2026-12-25 20:42:20.243779+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 182, false, 54, '\x2684ccfa00', '2026-12-25 20:42:20.353699+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 190, false, 54, '\x26048ec002508a06', '2026-12-25 20:42:20.47288+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 196, false, 54, '\x2604d0fa00', '2026-12-25 20:42:20.585796+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 203, false, 54, '\x2684d11b008c3201', '2026-12-25 20:42:20.69607+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 209, false, 54, '\x2644d3fa00', '2026-12-25 20:42:20.810194+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 217, false, 54, '\x26c4948024', '2026-12-25 20:42:20.936841+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 224, false, 54, '\x26c4d61304', '2026-12-25 20:42:21.044255+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 231, false, 54, '\x2684d81304', '2026-12-25 20:42:21.156295+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 238, false, 54, '\x2644da2b048418084a', '2026-12-25 20:42:21.285264+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 245, false, 54, '\x2604dc1b088c3201', '2026-12-25 20:42:21.4043+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 252, false, 54, '\x26c4dd1304', '2026-12-25 20:42:21.509441+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 258, false, 54, '\x2684dffa00', '2026-12-25 20:42:21.616089+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 265, false, 54, '\x260c812708', '2026-12-25 20:42:21.724319+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 271, false, 54, '\x26cc8255004e3201', '2026-12-25 20:42:21.835934+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 278, false, 54, '\x264c842708', '2026-12-25 20:42:21.944427+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 284, false, 54, '\x260c86f501', '2026-12-25 20:42:22.053698+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 291, false, 54, '\x268c872708', '2026-12-25 20:42:22.169554+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 298, false, 54, '\x264c8917401080a2109ca401', '2026-12-25 20:42:22.301122+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 306, false, 54, '\x260c0b414012004010', '2026-12-25 20:42:22.414767+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 313, false, 54, '\x260c8d174810806203', '2026-12-25 20:42:22.539886+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('gather/golden', 3, '{"locks": {"v2-3270446358": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "joined": 1, "members": [{"name": "golden", "port": 23939, "group": "v2-3270446358", "number": 1, "peerId": "d26c561e-6533-dcc4-7633-7815d73460e3", "address": "127.3.9.3", "isKnown": true, "process": "d6fa00d220a02b4028c8da5165498beb", "challenged": 0, "isDraining": false}], "version": 3, "foundedMs": 1798231336370}');


--
-- Name: hostless_journal hostless_journal_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_journal
    ADD CONSTRAINT hostless_journal_pkey PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot);


--
-- Name: hostless_registry hostless_registry_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_registry
    ADD CONSTRAINT hostless_registry_pkey PRIMARY KEY (cluster);


--
-- PostgreSQL database dump complete
--


