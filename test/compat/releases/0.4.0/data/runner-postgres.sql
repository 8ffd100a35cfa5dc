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
-- Name: hostless_format; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_format (
    version integer NOT NULL
);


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
-- Data for Name: hostless_format; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_format VALUES (1);


--
-- Data for Name: hostless_journal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 60, true, 54, '\x008ca4726f6f6da46d61696ea37365713ca5636c6f636b39a5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a373657101a5636c6f636b00a473656564ceb147d268a76f7074696f6e73c0a5656e646564c2a86e6578745365617403a573656174739288a47365617401a9746f6b656e48617368d94032643364616362613033303831663962393535333663653639306638623339393339633639313439346439313537616366356133646332623232356439333664a763757272656e7482a468617368d94064356532306661626232643636353733343164306665653239373136363235396262343161353439663234303335303534356362643233366438646565646130a473616c74d9203635373863343238646337663031646633663337363136623932386466626163a770726f66696c6583a46e616d65a2426fa5636f6c6f72a723336639626463a3626f74c3a46e6f6465d92465393461306330352d343463362d386531642d613063352d353334386462303339353835a96177617953696e6365c0a96c617374496e70757401a9696e70757448617368ce8d7990bd88a47365617402a9746f6b656e48617368d94031393535313633626535303534653938343839303130616638333938323336333165313764653936653536653666343965646261613138646163613730663336a763757272656e7482a468617368d94034653736396336303662643937353436633138313035643261326462643734653562346336316166363537306666373033323937336639633331313739346363a473616c74d9203235376165303731333561643337636333623435626636396231316463326139a770726f66696c6583a46e616d65a3416461a5636f6c6f72a723336661333562a3626f74c3a46e6f6465d92465393461306330352d343463362d386531642d613063352d353334386462303339353835a96177617953696e6365c0a96c617374496e70757402a9696e70757448617368ce2d533c25a56d61746368c0a467616d6588a7706c617965727382a13184a178cb4060856000000000a179cb405acac000000000a2647801a2647901a13284a178cb407f153000000000a179cb40708d3000000000a2647800a26479ffab67617468657261626c65739382a17826a179cd013c82a178cc9ba179cca482a178cd01eaa17971aa73636f7265626f61726482a13184a573636f726500a468656c6400a6726f756e647300a867616d6573576f6e00a13284a573636f726500a468656c6400a6726f756e647300a867616d6573576f6e00a563726f776ec0a5706861736581a46e616d65a7706c6179696e67a5726f756e6401a672616e646f6d94ce64728c1cced17e2535ce463946b113a57469636b7300', '2026-12-31 06:36:52.825283+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 66, false, 54, '\x26eaad0f', '2026-12-31 06:36:52.93342+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 73, false, 54, '\x264e7803804826', '2026-12-31 06:36:53.043705+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 80, false, 54, '\x26be788200', '2026-12-31 06:36:53.153299+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 86, false, 54, '\x262e5903c0281a', '2026-12-31 06:36:53.260494+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 92, false, 54, '\x268e591f', '2026-12-31 06:36:53.366028+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 99, false, 54, '\x26ee790180201b', '2026-12-31 06:36:53.471013+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 105, false, 54, '\x265e5a1f', '2026-12-31 06:36:53.576319+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 111, false, 54, '\x26be5a1f', '2026-12-31 06:36:53.682247+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 118, false, 54, '\x261e7b8200', '2026-12-31 06:36:53.78835+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 124, false, 54, '\x268edb108ce2204001', '2026-12-31 06:36:53.893181+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 130, false, 54, '\x26ee5b1f', '2026-12-31 06:36:53.99787+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 137, false, 54, '\x2604c11304', '2026-12-31 06:36:54.108629+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 143, false, 54, '\x26c4c2fa00', '2026-12-31 06:36:54.216+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 150, false, 54, '\x2644c41304', '2026-12-31 06:36:54.324282+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 156, false, 54, '\x2604c606a0241b', '2026-12-31 06:36:54.432+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 163, false, 54, '\x2684c71304', '2026-12-31 06:36:54.540809+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 169, false, 54, '\x2644c9fa00', '2026-12-31 06:36:54.649607+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 176, false, 54, '\x26c4ca0b00a64650880d', '2026-12-31 06:36:54.755449+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 182, false, 54, '\x2684cc1a008ed200', '2026-12-31 06:36:54.859748+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 188, false, 54, '\x2604ce1a401000a301', '2026-12-31 06:36:54.965188+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 195, false, 54, '\x2684cf1304', '2026-12-31 06:36:55.073706+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 202, false, 54, '\x2644d11304', '2026-12-31 06:36:55.195795+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 209, false, 54, '\x2604d32b04a6b800', '2026-12-31 06:36:55.304107+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 215, false, 54, '\x26c4d4fa00', '2026-12-31 06:36:55.414356+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 222, false, 54, '\x2644d61304', '2026-12-31 06:36:55.518834+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 228, false, 54, '\x2604d886e0081b', '2026-12-31 06:36:55.630335+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 235, false, 54, '\x2684d91304', '2026-12-31 06:36:55.735905+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('gather/golden', 4, '{"locks": {"v2-3270446358": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "format": 1, "joined": 1, "members": [{"name": "golden", "port": 23939, "group": "v2-3270446358", "number": 1, "peerId": "d26c561e-6533-dcc4-7633-7815d73460e3", "address": "127.3.9.3", "isKnown": true, "process": "e2325cffb1ad166bf008d7fdfbf6765f", "challenged": 0, "isDraining": false}], "version": 4, "foundedMs": 1798699009694}');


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


